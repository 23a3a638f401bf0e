import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Fails if a class or a member of the public API has another of Moldau's types in its declaration. The input has the
/// paths of the public API's class files.
public final class ExposedTypes {
    /// A name that is followed by a dot is the member's own class.
    private static final Pattern OUR_TYPE = Pattern.compile("\\bmoldau\\.[a-z0-9.]+[A-Z][\\w$]*+(?!\\.\\w)");

    private Set<String> listed;

    void main() {
        listed = Stream.generate(IO::readln).takeWhile(Objects::nonNull)
                .map(path -> path.replaceFirst("\\.class$", "").replace('/', '.'))
                .filter(name -> name.startsWith("moldau.")).collect(Collectors.toSet());
        List<String> exposing = listed.stream().map(ExposedTypes::load).filter(ExposedTypes::isOffered)
                .flatMap(type -> Stream.concat(Stream.of(declaration(type)),
                        offeredMembers(type).map(ExposedTypes::signature)))
                .filter(this::hasInternalType).distinct().sorted().toList();
        exposing.forEach(each -> IO.println("libraries: exposes an internal type: " + each));
        if (!exposing.isEmpty()) System.exit(1);
    }

    private boolean hasInternalType(String declaration) {
        return !OUR_TYPE.matcher(declaration).results().map(MatchResult::group).allMatch(listed::contains);
    }

    private static String signature(Member member) {
        return member instanceof Field field ? field.toGenericString() : ((Executable) member).toGenericString();
    }

    private static String declaration(Class<?> type) {
        Stream<Type> supertypes =
                Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()));
        return type.toGenericString() + " extends " + supertypes.map(Type::getTypeName).toList();
    }

    /// A program's subclass also inherits the protected members of a superclass that is not public.
    private static Stream<Member> offeredMembers(Class<?> type) {
        Stream<Member[]> declared = Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredMethods(), each.getDeclaredFields()));
        return Stream.concat(declared, Stream.of(type.getDeclaredConstructors(), type.getMethods(), type.getFields()))
                .flatMap(Stream::of)
                .filter(each -> !each.isSynthetic() && isOffered(each.getModifiers()));
    }

    private static boolean isOffered(Class<?> type) {
        return type == null || isOffered(type.getModifiers()) && isOffered(type.getEnclosingClass());
    }

    private static boolean isOffered(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the class path lacks " + name, e);
        }
    }
}
