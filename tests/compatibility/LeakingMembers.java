import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// `LeakingMembers FILE` takes the names of the public API's classes. It fails for each of their members that has
/// another of Moldau's types in its signature and is not deprecated, because such a type may change in any release.
public final class LeakingMembers {
    /// A name that is followed by a dot is the member's own class.
    private static final Pattern OUR_TYPE = Pattern.compile("\\bmoldau\\.[a-z0-9.]+[A-Z][\\w$]*+(?!\\.\\w)");

    private final Set<String> leaks = new TreeSet<>();
    private Set<String> listed;

    void main(String[] arguments) throws IOException, ClassNotFoundException {
        listed = Set.copyOf(Files.readAllLines(Path.of(arguments[0])));
        for (String name : listed) {
            Class<?> type = Class.forName(name, false, ClassLoader.getSystemClassLoader());
            if (!isOffered(type)) continue;
            Stream.<Member[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields(),
                    type.getMethods(), type.getFields()).flatMap(Stream::of).forEach(this::check);
        }
        leaks.forEach(each -> IO.println("promises: exposes an internal type, and is not deprecated: " + each));
        if (!leaks.isEmpty()) System.exit(1);
    }

    private void check(Member member) {
        if (member.isSynthetic() || !isOffered(member.getModifiers(), (AnnotatedElement) member)) return;
        String signature = member instanceof Field field ? field.toGenericString()
                : ((Executable) member).toGenericString();
        if (!OUR_TYPE.matcher(signature).results().map(MatchResult::group).allMatch(listed::contains)) {
            leaks.add(signature);
        }
    }

    private static boolean isOffered(Class<?> type) {
        return type == null || isOffered(type.getModifiers(), type) && isOffered(type.getEnclosingClass());
    }

    private static boolean isOffered(int modifiers, AnnotatedElement element) {
        return (Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers))
                && !element.isAnnotationPresent(Deprecated.class);
    }
}
