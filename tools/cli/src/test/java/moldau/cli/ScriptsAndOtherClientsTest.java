package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

/// Kafka's scripts in states that clients of other languages cause.
class ScriptsAndOtherClientsTest extends CommandsOnNode {
    private static Said script(String... words) {
        return Said.of("", Stream.concat(Stream.of(words), Stream.of("--bootstrap-server", server.bootstrapServers()))
                .toList());
    }

    @Test
    void theConsoleConsumerWaitsForItsTopicUntilItsTimeout() throws Exception {
        var waiting = CompletableFuture.supplyAsync(() -> script("kafka-console-consumer", "--topic", "later",
                "--from-beginning", "--max-messages", "1", "--timeout-ms", "120000"), Thread::startVirtualThread);
        Said inVain = script("kafka-console-consumer", "--topic", "never", "--timeout-ms", "2000");
        assertFalse(waiting.isDone(), () -> waiting.join().toString());

        fill("later", "first");

        assertEquals("first\n", waiting.get().out());
        assertTrue(inVain.err().contains("waiting for it") && inVain.err().contains("No record arrived"), inVain.err());
    }

    @Test
    void aResetOfAllTopicsCoversNegativeCommits() {
        fill("orders", "1\n2\n3\n");
        var partition = new TopicPartition("orders", 0);
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            admin.groupOffsets().commit("by-script", Map.of(partition, -2L));
            admin.groupOffsets().commit("by-command", Map.of(partition, -1L));

            script("kafka-consumer-groups", "--reset-offsets", "--group", "by-script", "--all-topics", "--to-offset",
                    "2", "--execute");
            ok("", "group", "reset", "by-command", "--to", "2", "--yes");

            assertEquals(2, admin.groupOffsets().committed("by-script").get(partition).offset());
            assertEquals(2, admin.groupOffsets().committed("by-command").get(partition).offset());
        }
    }
}
