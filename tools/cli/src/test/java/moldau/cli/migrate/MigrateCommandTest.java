package moldau.cli.migrate;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.cli.terminal.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MigrateCommandTest {
    private static final String SOURCE = "import org.apache.kafka.common.Node;\r\nString name = \"Grüße\";\n";

    @TempDir
    private Path dir;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    private int run(String... words) {
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        return MigrateCommand.run(
                new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false), List.of(words));
    }

    private Path file(String name, byte[] content) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content);
    }

    @Test
    void encodingsAndLineEndsStay() throws IOException {
        for (String each : List.of("ISO-8859-1", "UTF-8", "windows-1252")) {
            Charset charset = Charset.forName(each);
            Path file = file(each + ".java", SOURCE.getBytes(charset));
            assertEquals(Exit.OK, run("imports", dir.toString()));
            byte[] expected = SOURCE.replace("org.apache.kafka.common", "moldau.client.common").getBytes(charset);
            assertArrayEquals(expected, Files.readAllBytes(file), each);
        }
    }

    @Test
    void aSourceInUtf16IsNamedAndLeftAlone() throws IOException {
        byte[] source = SOURCE.getBytes(StandardCharsets.UTF_16);
        Path file = file("Wide.java", source);

        assertEquals(Exit.FAILED, run("imports", dir.toString()));

        assertArrayEquals(source, Files.readAllBytes(file));
        assertTrue(said.toString(StandardCharsets.UTF_8).contains("Wide.java is UTF-16; convert it"), said.toString());
    }

    @Test
    void aDryRunSaysWhatWouldChangeAndChangesNothing() throws IOException {
        Path file = file("a/Main.kt", SOURCE.getBytes(StandardCharsets.UTF_8));
        assertEquals(Exit.OK, run("imports", dir.toString(), "--dry-run"));
        assertEquals(SOURCE, Files.readString(file));
        assertTrue(said.toString(StandardCharsets.UTF_8).contains("would change 1 name in 1 file"), said.toString());
    }

    @Test
    void whatIsBuiltOrHiddenIsPassedOverAndDependenciesAreNamed() throws IOException {
        byte[] source = SOURCE.getBytes(StandardCharsets.UTF_8);
        file("pom.xml", "<groupId>org.apache.kafka</groupId>".getBytes(StandardCharsets.UTF_8));
        Path built = file("target/generated/A.java", source);
        Path hidden = file(".idea/B.java", source);
        Path own = file("src/target/C.java", source);
        run("imports", dir.toString());
        assertArrayEquals(source, Files.readAllBytes(built));
        assertArrayEquals(source, Files.readAllBytes(hidden));
        assertTrue(Files.readString(own).contains("moldau"));
        assertTrue(said.toString(StandardCharsets.UTF_8).contains("moldau-client"), said.toString());
    }

    @Test
    void whatStaysIsSaidWithItsLineAndByTheExitCode() throws IOException {
        file("A.java", "\nimport org.apache.kafka.connect.sink.SinkTask;\n".getBytes(StandardCharsets.UTF_8));
        assertEquals(Exit.FAILED, run("imports", dir.toString()));
        assertTrue(said.toString(StandardCharsets.UTF_8).contains("A.java:2: org.apache.kafka.connect.sink.SinkTask"),
                said.toString());
    }
}
