package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The jars that stand in for Apache's, as class files.
class LinkingTest {
    private static CompiledClasses swapped;

    @BeforeAll
    static void read() throws IOException {
        assertEquals(3, TestedJars.SWAPPED.size(), TestedJars.SWAPPED.toString());
        swapped = new CompiledClasses(TestedJars.SWAPPED);
    }

    @Test
    void whatDoesNotLinkIsListedWithItsReason() throws IOException {
        assertEquals(3, TestedJars.APACHES.size(), TestedJars.APACHES.toString());
        Set<String> failures = LinkFailures.between(new CompiledClasses(TestedJars.APACHES), swapped);
        UnlinkedTable.assertListed("unlinked.tsv", failures);
    }

    @Test
    void noNameOfOurOrdinaryJarsIsLeft() {
        Predicate<String> isOrdinary = Pattern.compile("moldau[./](base|wire|client|streams)[./][\\w./]*?\\b[A-Z]")
                .asPredicate();
        var left = new TreeSet<String>();
        for (String name : swapped.names()) {
            assertTrue(name.startsWith("org/apache/kafka/") || name.startsWith("moldau/swap/"), name);
            for (PoolEntry each : swapped.find(name).orElseThrow().constantPool()) {
                if (each instanceof Utf8Entry text && isOrdinary.test(text.stringValue())) left.add(name + ": " + text);
            }
        }
        assertEquals(Set.of(), left);
    }

    /// In some of these classes the build has changed code, which no compiler has seen since.
    @Test
    void theJvmAcceptsTheClassesOfStreamsAndTheClients() throws Exception {
        var places = new ArrayList<URL>();
        for (Path each : TestedJars.SWAPPED) places.add(each.toUri().toURL());
        for (Path each : TestedJars.LIBRARIES) places.add(each.toUri().toURL());
        try (var loader = new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (String name : swapped.names()) {
                // The pages of a store want Jetty, which a program adds by itself.
                if (!name.matches(".*/(streams/(?!engine/http/).*|Kafka\\w+|ConfigDef)")) continue;
                // Asking for its constructors links a class, and so verifies it.
                assertDoesNotThrow(() -> loader.loadClass(name.replace('/', '.')).getDeclaredConstructors(), name);
            }
        }
    }
}
