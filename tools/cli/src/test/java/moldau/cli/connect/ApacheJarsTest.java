package moldau.cli.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApacheJarsTest {
    @TempDir
    Path directory;

    @Test
    void theSmallArchiveSaysHowToGetTheWorker() throws IOException {
        Path pom = Files.createFile(directory.resolve("pom.xml"));
        var jars = new ApacheJars(Map.of("MOLDAU_CONNECT_LIB", directory.toString()));

        assertEquals("download it: mvn -f " + pom, assertThrows(Failure.class, jars::requireWorker).hints().getFirst());
    }

    @Test
    void theUsersJarsAreFoundOnTheClassPath() throws IOException {
        try (var jar = new ZipOutputStream(Files.newOutputStream(directory.resolve("mirror.jar")))) {
            jar.putNextEntry(new ZipEntry("org/apache/kafka/connect/mirror/MirrorMaker.class"));
        }
        var jars = new ApacheJars(Map.of("MOLDAU_CONNECT_LIB", "/missing", "CLASSPATH", ":" + directory + "/*"));

        assertTrue(jars.has(ApacheJars.MIRROR_MAKER));
        assertFalse(jars.has(ApacheJars.DISTRIBUTED));
        assertEquals("/missing/*:" + directory + "/*", jars.classPath());
    }
}
