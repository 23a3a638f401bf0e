package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.test.Moldau;
import moldau.test.RequestKind;
import moldau.trials.backup.Site.Said;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("services")
@Tag("moldau.broker.coordinator")
class LateCoordinatorTest {
    @Test
    void aRestoreWaitsUntilTheCoordinatorKnowsTheNewTopic(@TempDir Path backups) {
        try (Moldau node = Moldau.builder().topic("orders", 1).start()) {
            var client = Map.of("bootstrap.servers", node.bootstrapServers());
            try (ClusterAdmin admin = ClusterAdmin.open(client); Producer producer = Producer.open(client)) {
                producer.send(Event.of("orders", null, new byte[1])).join();
                admin.groupOffsets().commit("billing", Map.of(new TopicPartition("orders", 0), 1L));
                succeeds(Site.sayWith(client, "backup", backups, "--allow-unencrypted"));

                node.refuse(RequestKind.OFFSET_COMMIT, "UNKNOWN_TOPIC_OR_PARTITION", 2);
                succeeds(Site.sayWith(client, "restore", backups, "--topics", "orders", "--as", "copy"));

                assertEquals(1, admin.groupOffsets().committed("billing").get(new TopicPartition("copy", 0)).offset());
            }
        }
    }

    private static void succeeds(Said said) {
        assertEquals(0, said.exit(), said::toString);
    }
}
