package moldau.trials.contract;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds calls by reflection, so that no overload is forgotten, nor one that Apache Kafka adds.
public final class PublicCalls {
    private PublicCalls() {}

    /// The public instance methods that Apache's class of this name declares, as `name(Type, Type)`.
    ///
    /// @param type of either library
    public static List<String> of(Class<?> type) {
        return Stream.of(apaches(type).getDeclaredMethods()).filter(PublicCalls::isOffered).map(PublicCalls::signature)
                .sorted().toList();
    }

    static Class<?> apaches(Class<?> type) {
        try {
            return Class.forName(type.getName().replace("moldau.client.", "org.apache.kafka.clients.")
                    .replace("moldau.streams.", "org.apache.kafka.streams."));
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isOffered(Method method) {
        return Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers())
                && !method.isSynthetic();
    }

    private static String signature(Method method) {
        return method.getName() + "(" + String.join(", ", parameters(method)) + ")";
    }

    private static List<String> parameters(Method method) {
        return Stream.of(method.getGenericParameterTypes()).map(each -> each.getTypeName()
                .replaceAll("\\w+\\.", "").replaceAll("<[^<>]*\\b[A-Z]\\b[^<>]*>", "")).toList();
    }

    /// @param argument makes a value for the name of a parameter's type
    /// @return "ok" for a method without a result
    public static Object invoke(Class<?> type, Object target, String call, Function<String, Object> argument)
            throws ReflectiveOperationException {
        Method method = Stream.of(type.getMethods()).filter(each -> call.startsWith(each.getName() + "("))
                .filter(each -> signature(each).equals(call)).findAny()
                .orElseThrow(() -> new NoSuchMethodException(call));
        Object result = method.invoke(target, parameters(method).stream().map(argument).toArray());
        return method.getReturnType() == void.class ? "ok" : result;
    }
}
