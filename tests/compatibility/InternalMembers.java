import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the members of the public API that have another of Moldau's types in their signature. FILE has the names of
/// the public API's classes.
///
/// - `InternalMembers members FILE` prints these members, and fails for one that is not marked `@Internal`. It also
///   prints the classes that have such a type in their declaration, of which the list has none.
/// - `InternalMembers types FILE` prints those other types, and the types that records among them consist of.
public final class InternalMembers {
    /// A name that is followed by a dot is the member's own class.
    private static final Pattern OUR_TYPE = Pattern.compile("\\bmoldau\\.[a-z0-9.]+[A-Z][\\w$]*+(?!\\.\\w)");

    private final Set<String> exposedTypes = new TreeSet<>();
    private Set<String> listed;

    void main(String[] arguments) throws IOException {
        listed = Set.copyOf(Files.readAllLines(Path.of(arguments[1])));
        List<Class<?>> classes =
                listed.stream().<Class<?>>map(InternalMembers::load).filter(InternalMembers::isOffered).toList();
        List<Member> members = classes.stream().flatMap(InternalMembers::offeredMembers)
                .filter(each -> !internalTypes(signature(each)).isEmpty()).distinct().toList();
        switch (arguments[0]) {
            case "members" -> {
                classes.stream().map(InternalMembers::declaration).filter(each -> !internalTypes(each).isEmpty())
                        .sorted().forEach(IO::println);
                printMembers(members);
            }
            case "types" -> {
                members.forEach(this::addTypes);
                exposedTypes.forEach(IO::println);
            }
            default -> throw new IllegalArgumentException("expected members or types, but got " + arguments[0]);
        }
    }

    private void printMembers(List<Member> members) {
        members.stream().filter(each -> !declaresSetting(each)).map(InternalMembers::signature).sorted()
                .forEach(IO::println);
        List<Member> unmarked = members.stream().filter(each -> !isMarked(each)).toList();
        unmarked.forEach(each -> System.err.println("promises: exposes an internal type: " + signature(each)));
        if (!unmarked.isEmpty()) System.exit(1);
    }

    /// A new setting has to join its table. Its value must not be of an internal type.
    private boolean declaresSetting(Member member) {
        return member instanceof Field
                && internalTypes(signature(member)).equals(List.of("moldau.base.settings.Setting"));
    }

    private void addTypes(Member member) {
        for (String name : internalTypes(signature(member))) {
            Class<?> type = load(name);
            if (exposedTypes.add(name) && type.isRecord()) {
                Stream.of(type.getRecordComponents()).forEach(each -> addTypes(each.getAccessor()));
            }
        }
    }

    private List<String> internalTypes(String signature) {
        return OUR_TYPE.matcher(signature).results().map(MatchResult::group)
                .filter(each -> !listed.contains(each)).toList();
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

    /// The annotation goes by its name, so that this also runs on the jars of a release that lacks it.
    private static boolean isMarked(Member member) {
        Stream<Class<?>> owners =
                Stream.iterate(member.getDeclaringClass(), each -> each != null, Class::getEnclosingClass);
        return Stream.concat(Stream.of((AnnotatedElement) member), owners)
                .flatMap(each -> Stream.of(each.getAnnotations()))
                .anyMatch(each -> each.annotationType().getName().equals("moldau.base.Internal"));
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the class path lacks " + name, e);
        }
    }
}
