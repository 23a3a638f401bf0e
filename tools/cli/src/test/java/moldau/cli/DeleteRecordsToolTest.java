package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeleteRecordsToolTest {
    @TempDir
    Path directory;

    @Test
    void aFileThatNamesAMissingTopicOrPartitionDeletesNothing() throws IOException {
        try (Server server = Server.startDevelopment(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                "log.dirs", directory.resolve("data").toString()))) {
            String at = server.bootstrapServers();
            assertEquals(Exit.OK, Said.of("", List.of("topic", "create", "t", "-p", "1", "-b", at)).exit());
            assertEquals(Exit.OK, Said.of("a\nb\n", List.of("produce", "t", "-b", at)).exit());

            assertEquals(Exit.FAILED, deleteFirstRecords(at, row("t", 0), row("misspelt", 0)));
            assertEquals(Exit.FAILED, deleteFirstRecords(at, row("t", 0), row("t", 7)));
            assertEquals("a\nb\n", records(at));

            assertEquals(Exit.OK, deleteFirstRecords(at, row("t", 0)));
            assertEquals("b\n", records(at));
        }
    }

    private static String row(String topic, int partition) {
        return "{\"topic\":\"" + topic + "\",\"partition\":" + partition + ",\"offset\":1}";
    }

    private int deleteFirstRecords(String at, String... rows) throws IOException {
        Path file = Files.writeString(directory.resolve("offsets.json"),
                "{\"version\":1,\"partitions\":[" + String.join(",", rows) + "]}");
        return Said.of("", List.of("kafka-delete-records", "--bootstrap-server", at, "--offset-json-file",
                file.toString())).exit();
    }

    private static String records(String at) {
        return Said.of("", List.of("consume", "t", "--from-beginning", "--exit", "-b", at)).out();
    }
}
