package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.Test;

/// What programs find in Apache Kafka's client and not in ours is in `missing.tsv`, with the reason. It is looked for
/// in all packages of producer, consumer, admin and `common` that Kafka promises, and in whatever their members speak
/// of. A member counts as there if a compiled program would find it: by name, parameters and type, deprecated or not.
class MissingMembersTest {
    private static final String APACHES = "org.apache.kafka.";
    private static final Pattern PROMISED = Pattern.compile("org/apache/kafka/(clients/(producer|consumer|admin)"
            + "|common(/(acl|config|config/provider|config/types|errors|header|metrics|metrics/stats|quota|resource"
            + "|serialization|security/(auth|oauthbearer|plain|scram|token/delegation)))?)/[\\w$]+\\.class");
    private static final Pattern INNER = Pattern.compile("\\.internals?\\.|LogContext|jose4j"
            + "|kafka\\.common\\.(message|protocol|requests)\\.|kafka\\.clients\\.[A-Z]");

    private final Set<String> missing = new TreeSet<>();
    private final Set<Class<?>> seen = new TreeSet<>((one, two) -> one.getName().compareTo(two.getName()));
    private final ArrayDeque<Class<?>> toSee = new ArrayDeque<>();

    @Test
    void whatIsMissingIsListedWithItsReason() throws Exception {
        for (Class<?> each : published()) meet(each);
        while (!toSee.isEmpty()) compare(toSee.poll());
        Map<String, String> listed = listed();
        var unexplained = new TreeSet<String>();
        var needless = new TreeSet<>(listed.keySet());
        for (String each : missing) {
            List<String> entries = listed.keySet().stream().filter(entry -> isMeant(entry, each)).toList();
            if (entries.isEmpty()) unexplained.add(each);
            needless.removeAll(entries);
        }
        assertEquals("", String.join("\n", unexplained), "missing without a reason in missing.tsv");
        assertEquals("", String.join("\n", needless), "in missing.tsv, but not missing");
    }

    /// A star in an entry stands for anything.
    private static boolean isMeant(String entry, String name) {
        return name.matches(Pattern.quote(entry).replace("*", "\\E.*\\Q"));
    }

    private static Map<String, String> listed() throws IOException {
        try (InputStream table = MissingMembersTest.class.getResourceAsStream("missing.tsv")) {
            var listed = new TreeMap<String, String>();
            for (String line : new String(table.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
                String[] cells = line.split("\t", 2);
                assertEquals(2, cells.length, "a name, a tab and a reason: " + line);
                listed.put(cells[0], cells[1]);
            }
            return listed;
        }
    }

    private static List<Class<?>> published() throws Exception {
        Path jar = Path.of(KafkaProducer.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (JarFile file = new JarFile(jar.toFile())) {
            return Collections.list(file.entries()).stream().map(entry -> entry.getName())
                    .filter(PROMISED.asMatchPredicate())
                    .<Class<?>>map(name -> load(name.replace('/', '.').replace(".class", ""))).toList();
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, MissingMembersTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    private void meet(Class<?> type) {
        Class<?> bare = type;
        while (bare.isArray()) bare = bare.getComponentType();
        if (bare.getName().startsWith(APACHES) && isOffered(bare) && seen.add(bare)) toSee.add(bare);
    }

    private static boolean isOffered(Class<?> type) {
        if (INNER.matcher(type.getName()).find()) return false;
        for (Class<?> each = type; each != null; each = each.getEnclosingClass()) {
            if (!Modifier.isPublic(each.getModifiers()) || each.isAnonymousClass()) return false;
        }
        return true;
    }

    /// What is protected counts where a program can have a subclass.
    private static boolean isOffered(Member member) {
        int modifiers = member.getModifiers();
        return !member.isSynthetic() && (Modifier.isPublic(modifiers)
                || Modifier.isProtected(modifiers) && !Modifier.isFinal(member.getDeclaringClass().getModifiers()));
    }

    /// Nobody looks for members that take or give what is no part of the promise.
    private static boolean isInner(Class<?>... types) {
        return Arrays.stream(types).anyMatch(each -> each.getName().startsWith("org.") && !isOffered(each));
    }

    private void compare(Class<?> type) {
        Class<?> twin = load(twinName(type));
        if (twin == null || !Modifier.isPublic(twin.getModifiers()) || twin.isInterface() != type.isInterface()) {
            missing.add(name(type));
            return;
        }
        List<Class<?>> lineage = lineage(twin).toList();
        lineage(type).filter(MissingMembersTest::isOffered)
                .filter(each -> lineage.stream().noneMatch(other -> other.getName().equals(twinName(each))))
                .forEach(each -> missing.add(name(type) + " as " + each.getSimpleName()));
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            if (!isOffered(each) || isInner(each.getParameterTypes())) continue;
            meetAll(each.getParameterTypes());
            if (Arrays.stream(twin.getDeclaredConstructors()).noneMatch(other -> isTwin(each, other))) {
                missing.add(name(type) + "." + text("new", each));
            }
        }
        List<Method> methods = lineage.stream().flatMap(each -> Arrays.stream(each.getDeclaredMethods())).toList();
        for (Method each : methods(type)) {
            if (!isOffered(each) || isInner(each.getParameterTypes()) || isInner(each.getReturnType())) continue;
            meet(each.getReturnType());
            meetAll(each.getParameterTypes());
            if (methods.stream().noneMatch(other -> other.getName().equals(each.getName()) && isTwin(each, other)
                    && other.getReturnType().getName().equals(twinName(each.getReturnType())))) {
                missing.add(name(type) + "." + text(each.getName(), each));
            }
        }
        for (Field each : type.getFields()) {
            if (each.getDeclaringClass() != type || isInner(each.getType())) continue;
            meet(each.getType());
            if (Arrays.stream(twin.getFields()).noneMatch(other -> other.getName().equals(each.getName())
                    && other.getType().getName().equals(twinName(each.getType())))) {
                missing.add(name(type) + "." + each.getName());
            }
        }
    }

    private static List<Method> methods(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(each -> !Set.of("equals", "hashCode", "toString").contains(each.getName())).toList();
    }

    /// The type and all that it extends or implements.
    private static Stream<Class<?>> lineage(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.concat(Stream.ofNullable(type.getSuperclass()),
                Arrays.stream(type.getInterfaces())).flatMap(MissingMembersTest::lineage));
    }

    private void meetAll(Class<?>[] types) {
        for (Class<?> each : types) meet(each);
    }

    private static boolean isTwin(Executable theirs, Executable ours) {
        int access = Modifier.isPublic(theirs.getModifiers()) ? Modifier.PUBLIC : Modifier.PUBLIC | Modifier.PROTECTED;
        return (ours.getModifiers() & access) != 0
                && Modifier.isStatic(theirs.getModifiers()) == Modifier.isStatic(ours.getModifiers())
                && Arrays.equals(Arrays.stream(theirs.getParameterTypes()).map(MissingMembersTest::twinName).toArray(),
                Arrays.stream(ours.getParameterTypes()).map(Class::getName).toArray());
    }

    private static String text(String name, Executable member) {
        return name + Arrays.stream(member.getParameterTypes()).map(Class::getSimpleName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(Class<?> type) {
        return type.getName().replace(APACHES, "").replace('$', '.');
    }

    private static String twinName(Class<?> type) {
        return type.getName()
                .replace("org.apache.kafka.common.TopicPartition;", "moldau.client.TopicPartition;")
                .replaceAll("org\\.apache\\.kafka\\.common\\.TopicPartition$", "moldau.client.TopicPartition")
                .replace("org.apache.kafka.clients.", "moldau.client.")
                .replace("org.apache.kafka.common.", "moldau.client.common.");
    }
}
