package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import moldau.cli.connect.FormerClasses;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/// The classes that connectors know from older releases work beside the client of Apache Kafka 4.4.
class FormerClassesTest {
    private static final String UTILS = "org.apache.kafka.common.utils.";

    @TempDir
    Path home;

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Test
    void everyClassLoadsAndThoseOfWellKnownConnectorsWork() throws Exception {
        Path former = home.resolve("former.jar");
        FormerClasses.write(Path.of(jarOf(Time.class).toURI()), former);
        URL[] classPath = {former.toUri().toURL(), jarOf(Time.class), jarOf(Logger.class)};

        try (var loader = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader());
                var jar = new ZipFile(former.toFile())) {
            for (ZipEntry each : Collections.list(jar.entries())) {
                // Asking for its methods has the JVM verify a class.
                loader.loadClass(each.getName().replace(".class", "").replace('/', '.')).getDeclaredMethods();
            }

            assertEquals(AppInfoParser.getVersion(),
                    loader.loadClass(UTILS + "AppInfoParser").getMethod("getVersion").invoke(null));
            assertEquals("\"a:b\"",
                    loader.loadClass(UTILS + "Sanitizer").getMethod("jmxSanitize", String.class).invoke(null, "a:b"));
            assertNotNull(loader.loadClass(UTILS + "SystemTime").getConstructor().newInstance());
        }
    }
}
