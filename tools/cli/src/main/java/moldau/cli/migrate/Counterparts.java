package moldau.cli.migrate;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.streams.KeyValue;

/// Which of our classes stands for which of Apache Kafka's. The names come from the table by which the build makes the
/// jars under Apache's names, and what exists comes from the libraries' jars.
final class Counterparts {
    static final String APACHES = "org.apache.kafka.";

    /// The public classes of the test driver, whose jar this program does not have. A test compares them with its
    /// sources.
    static final Set<String> OF_TEST_DRIVER = Set.of(
            "moldau.streams.TopologyTestDriver", "moldau.streams.TestInputTopic", "moldau.streams.TestOutputTopic",
            "moldau.streams.test.TestRecord", "moldau.streams.processor.MockProcessorContext",
            "moldau.streams.processor.api.MockProcessorContext");
    private static final String CLASS = ".class";
    private static final Properties APACHE_NAMES = readTable();
    private static final Set<String> CLASSES = readClasses();

    private Counterparts() {}

    /// Returns Moldau's equivalent of an Apache Kafka package, or null if there is none.
    static String ofPackage(String name) {
        String ours = of(name + ".");
        if (ours == null) return null;
        boolean exists =
                CLASSES.stream().anyMatch(each -> each.startsWith(ours) && each.indexOf('.', ours.length()) < 0);
        return exists ? ours.substring(0, ours.length() - 1) : null;
    }

    /// Returns Moldau's equivalent of a top-level Apache Kafka class, or null if there is none.
    static String ofClass(String name) {
        String ours = of(name);
        return CLASSES.contains(ours) ? ours : null;
    }

    /// @param name of a class, or of a package with a dot at its end
    private static String of(String name) {
        return APACHE_NAMES.stringPropertyNames().stream()
                .filter(ours -> fits(APACHE_NAMES.getProperty(ours), name))
                .max(Comparator.comparingInt(ours -> APACHE_NAMES.getProperty(ours).length()))
                .map(ours -> ours + name.substring(APACHE_NAMES.getProperty(ours).length()))
                .filter(ours -> !isWithoutCounterpart(ours))
                .orElse(null);
    }

    private static boolean fits(String entry, String name) {
        return entry.endsWith(".") ? name.startsWith(entry) : name.equals(entry);
    }

    private static boolean isWithoutCounterpart(String ours) {
        return APACHE_NAMES.stringPropertyNames().stream()
                .anyMatch(each -> APACHE_NAMES.getProperty(each).isEmpty() && fits(each, ours));
    }

    private static Properties readTable() {
        var table = new Properties();
        try (InputStream in = TopicPartition.class.getResourceAsStream("/META-INF/moldau/apache-names.properties")) {
            table.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table;
    }

    private static Set<String> readClasses() {
        var names = new HashSet<>(OF_TEST_DRIVER);
        try {
            for (Class<?> each : List.of(TopicPartition.class, KeyValue.class)) {
                addClasses(Path.of(each.getProtectionDomain().getCodeSource().getLocation().toURI()), names);
            }
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("The classes of Moldau's libraries cannot be listed: " + e.getMessage(), e);
        }
        return names;
    }

    /// @param library a jar, or a directory of classes
    private static void addClasses(Path library, Set<String> names) throws IOException {
        try (FileSystem jar = Files.isDirectory(library) ? null : FileSystems.newFileSystem(library)) {
            Path root = jar == null ? library : jar.getPath("/");
            try (Stream<Path> files = Files.walk(root)) {
                files.map(each -> root.relativize(each).toString().replace(root.getFileSystem().getSeparator(), "."))
                        .filter(each -> each.endsWith(CLASS))
                        .forEach(each -> names.add(each.substring(0, each.length() - CLASS.length())));
            }
        }
    }
}
