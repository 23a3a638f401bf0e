package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;

class OptionalPartsTest {
    public static final class Part implements Runnable {
        @Override
        public void run() {}
    }

    @Test
    void aPartIsLoadedOnceAndMayBeInstalledLate() throws Exception {
        Path own = Path.of(OptionalParts.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path folder = Files.createTempDirectory(own.getParent(), "part");
        String name = folder.getFileName().toString();
        Path jar = folder.resolve("part.jar");
        try {
            assertEquals(Optional.empty(), OptionalParts.find(name, Runnable.class));
            pack(jar);

            Class<?> first = OptionalParts.find(name, Runnable.class).orElseThrow().getClass();
            Class<?> second = OptionalParts.find(name, Runnable.class).orElseThrow().getClass();

            assertNotSame(Part.class, first);
            assertSame(first, second);
        } finally {
            Files.deleteIfExists(jar);
            Files.delete(folder);
        }
    }

    private static void pack(Path jar) throws Exception {
        String file = Part.class.getName().replace('.', '/') + ".class";
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream bytes = Part.class.getResourceAsStream("/" + file)) {
            out.putNextEntry(new JarEntry(file));
            bytes.transferTo(out);
            out.putNextEntry(new JarEntry("META-INF/services/java.lang.Runnable"));
            out.write(Part.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }
}
