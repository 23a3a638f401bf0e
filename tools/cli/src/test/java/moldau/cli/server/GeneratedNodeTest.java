package moldau.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedNodeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --port 9092                            |           |
            --secure                               |           | SECURE
            --listen 127.0.0.1                     |           | PLAINTEXT
            --listen ::1                           |           | PLAINTEXT
            --join localhost,[::1]:9092            |           | PLAINTEXT
            --listen 10.0.0.1                      |           | SECURE
            --listen kafka1                        |           | SECURE
            --listen 127.example.com               |           | SECURE
            --join 10.0.0.1                        |           | SECURE
            --join 127.0.0.1 --listen 10.0.0.2     |           | SECURE
            --join 10.0.0.1 --listen 127.0.0.1     |           | SECURE
            --listen 10.0.0.1 --plaintext          |           | PLAINTEXT
            --join 10.0.0.1 --plaintext            |           | PLAINTEXT
            --listen 10.0.0.1                      | PLAINTEXT | PLAINTEXT
            --join 10.0.0.1                        | PLAINTEXT | PLAINTEXT
            --listen 10.0.0.1 --secure             | PLAINTEXT | SECURE
            --listen 10.0.0.1                      | SECURE    | SECURE
            """)
    void aNewNodeOnANetworkIsSecureAndAnOldOneKeepsItsProtocol(
            String options, GeneratedNode existing, GeneratedNode expected, @TempDir Path directory)
            throws IOException {
        if (existing != null) {
            Files.createDirectories(directory.resolve(existing.file()).getParent());
            Files.createFile(directory.resolve(existing.file()));
        }

        assertEquals(expected, GeneratedNode.of(ServerStart.grammar().read(List.of(options.split(" "))), directory));
    }
}
