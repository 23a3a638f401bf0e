package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whether a start takes a setting from the file or from a variable. Both values are invalid, so that the error tells
/// which one counted and no node starts.
final class StartVariablesTest {
    private static final Map<String, String> VARIABLES =
            Map.of("KAFKA_LOG_RETENTION_MS", "of-the-variable", "KAFKA_NUM_PARTITIONS", "not-in-the-file");

    @TempDir
    Path folder;

    @Test
    void kafkasScriptIgnoresVariablesAndSaysSo() throws IOException {
        String err = Said.of("", List.of("kafka-server-start", file()), VARIABLES).err();

        assertTrue(err.contains("of-the-file"), err);
        assertFalse(err.contains("of-the-variable") || err.contains("not-in-the-file"), err);
        assertTrue(err.contains("ignores the KAFKA_* variables for log.retention.ms, num.partitions"), err);
    }

    @Test
    void theCommandOfContainersLetsVariablesOverrideTheFile() throws IOException {
        String err = Said.of("", List.of("server", "start", "-c", file()), VARIABLES).err();

        assertTrue(err.contains("of-the-variable") && err.contains("not-in-the-file"), err);
        assertFalse(err.contains("of-the-file"), err);
    }

    private String file() throws IOException {
        return Files.writeString(folder.resolve("server.properties"), """
                node.id=1
                process.roles=broker,controller
                controller.listener.names=CONTROLLER
                log.retention.ms=of-the-file
                """).toString();
    }
}
