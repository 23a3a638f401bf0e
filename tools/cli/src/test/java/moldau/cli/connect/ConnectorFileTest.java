package moldau.cli.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectorFileTest {
    @TempDir
    Path directory;

    private ConnectorFile read(byte[] bytes) throws IOException {
        return ConnectorFile.read(Files.write(directory.resolve("connector"), bytes).toString());
    }

    @Test
    void everyFormGivesTheSameSettings() throws IOException {
        var expected = Map.of("name", "čaj", "connector.class", "C", "tasks.max", "2", "password", "${env:P}");
        String config = "\"connector.class\": \"C\", \"tasks.max\": 2, \"password\": \"${env:P}\"";
        for (String text : List.of("# Note\r\nname = čaj \r\nconnector.class=C\r\ntasks.max=2\r\npassword=${env:P}",
                "\n{\"name\": \"čaj\", " + config + "}", "{\"name\": \"čaj\", \"config\": {" + config + "}}")) {
            assertEquals(expected, read(text.getBytes(UTF_8)).settings());
            assertEquals(expected, read(("\uFEFF" + text).getBytes(UTF_8)).settings());
            String refusal = assertThrows(Failure.class, () -> read(text.getBytes(UTF_16))).getMessage();
            assertTrue(refusal.endsWith("line 1 is not valid UTF-8; save it as UTF-8"), refusal);
        }
        assertEquals("Zoë", read("name=Zoë\nconnector.class=C".getBytes(ISO_8859_1)).settings().get("name"));
    }

    @Test
    void aFileThatDescribesNoConnectorIsRefusedWithItsCause() {
        Map.of("", "name is missing",
                "name=a/b\nconnector.class=C", "name contains '/'",
                "name=5%\nconnector.class=C", "name contains '/' or '%'",
                "name=a", "connector.class is missing",
                "{\"name\": \"a\",\n oops", "line 2",
                "{\"name\": \"a\", \"topics\": [\"b\"]}", "topics must be a text",
                "{\"name\": \"a\", \"config\": {\"name\": \"b\"}}", "two different names",
                "{\"name\": \"a\", \"config\": {}, \"initial_state\": \"PAUSED\"}", "initial_state"
        ).forEach((text, cause) -> {
            String message = assertThrows(Failure.class, () -> read(text.getBytes(UTF_8))).getMessage();
            assertTrue(message.contains(cause), message);
        });
    }
}
