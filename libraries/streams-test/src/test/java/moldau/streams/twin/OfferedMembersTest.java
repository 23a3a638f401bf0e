package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.junit.jupiter.api.Test;

/// Programs find every public class, method, constructor and constant of Apache Kafka Streams under
/// the new package names, deprecated ones too, except for what `missing.txt` lists with
/// the reason.
class OfferedMembersTest {
    private static final String LIST = "missing.txt";

    @Test
    void whatIsMissingIsListedWithItsReason() throws Exception {
        assertEquals(String.join("\n", listed()), String.join("\n", missing()));
    }

    private static TreeSet<String> missing()
            throws IOException, URISyntaxException, ClassNotFoundException {
        TreeSet<String> missing = new TreeSet<>();
        for (Class<?> anchor : new Class<?>[] {Topology.class, TopologyTestDriver.class}) {
            for (Class<?> type : publicTypes(anchor)) {
                addMissing(type, missing);
            }
        }
        return missing;
    }

    private static TreeSet<String> listed() throws IOException {
        try (InputStream list = OfferedMembersTest.class.getResourceAsStream(LIST)) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static TreeSet<Class<?>> publicTypes(Class<?> anchor)
            throws IOException, URISyntaxException, ClassNotFoundException {
        TreeSet<Class<?>> types = new TreeSet<>(
                (one, other) -> one.getName().compareTo(other.getName()));
        Path jar = Path.of(anchor.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (JarFile file = new JarFile(jar.toFile())) {
            for (JarEntry entry : Collections.list(file.entries())) {
                String name = entry.getName();
                if (!name.endsWith(".class") || name.contains("/internals/")
                        || name.contains("module-info") || name.contains("package-info")) {
                    continue;
                }
                Class<?> type = Class.forName(name.replace('/', '.').replace(".class", ""),
                        false, anchor.getClassLoader());
                if (isOffered(type)) {
                    types.add(type);
                }
            }
        }
        return types;
    }

    private static boolean isOffered(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getEnclosingClass()) {
            if (!Modifier.isPublic(each.getModifiers()) || each.isAnonymousClass()) {
                return false;
            }
        }
        return true;
    }

    private static boolean isOffered(int modifiers, boolean isSynthetic) {
        return Modifier.isPublic(modifiers) && !isSynthetic;
    }

    private static void addMissing(Class<?> type, TreeSet<String> missing) {
        Class<?> twin;
        try {
            twin = Class.forName(twinName(type), false, type.getClassLoader());
        } catch (ClassNotFoundException _) {
            missing.add(shortName(type));
            return;
        }
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            if (isOffered(each.getModifiers(), each.isSynthetic())
                    && Arrays.stream(twin.getConstructors()).noneMatch(has(each))) {
                missing.add(shortName(type) + "." + text("new", each));
            }
        }
        for (Method each : type.getDeclaredMethods()) {
            if (isOffered(each.getModifiers(), each.isSynthetic())
                    && !isOfObject(each) && Arrays.stream(twin.getMethods()).noneMatch(
                            other -> other.getName().equals(each.getName())
                                    && has(each).test(other))) {
                missing.add(shortName(type) + "." + text(each.getName(), each));
            }
        }
        for (Field each : type.getDeclaredFields()) {
            if (isOffered(each.getModifiers(), each.isSynthetic()) && Arrays.stream(
                    twin.getFields()).noneMatch(other -> other.getName().equals(each.getName()))) {
                missing.add(shortName(type) + "." + each.getName());
            }
        }
    }

    private static boolean isOfObject(Method method) {
        return switch (method.getName()) {
            case "equals", "hashCode", "toString" -> true;
            default -> false;
        };
    }

    private static Predicate<Executable> has(Executable wanted) {
        String[] types = Arrays.stream(wanted.getParameterTypes())
                .map(OfferedMembersTest::twinName).toArray(String[]::new);
        return other -> Arrays.equals(types, Arrays.stream(other.getParameterTypes())
                .map(Class::getName).toArray(String[]::new));
    }

    private static String text(String name, Executable member) {
        return name + Arrays.stream(member.getParameterTypes()).map(Class::getSimpleName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String shortName(Class<?> type) {
        return type.getName().replace("org.apache.kafka.streams.", "").replace('$', '.');
    }

    private static String twinName(Class<?> type) {
        return type.getName()
                .replace("org.apache.kafka.common.TopicPartition", "moldau.client.TopicPartition")
                .replace("org.apache.kafka.streams.", "moldau.streams.")
                .replace("org.apache.kafka.clients.", "moldau.client.")
                .replace("org.apache.kafka.common.", "moldau.client.common.");
    }
}
