package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.trials.kit.TestNode;
import moldau.wire.Errors;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListOffsetsResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader compares the leader epoch of a request with its own (KIP-320).
@Tag("long")
class LeaderEpochFencingTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void aLeaderServesOnlyItsOwnEpochAndRequestsWithoutOne(@TempDir Path home) {
        try (var node = TestNode.alone(home, Map.of()); ClusterAdmin admin = admin(node)) {
            admin.topics().create(new TopicSpec(ORDERS.topic(), 1, (short) 1, Map.of()), false);
        }

        try (var node = TestNode.alone(home, Map.of()); ClusterAdmin admin = admin(node)) {
            int epoch = admin.offsets().at(Map.of(ORDERS, AdminOffsets.LATEST)).get(ORDERS).leaderEpoch();

            assertTrue(epoch > 0, "a restart raises the epoch");
            assertEquals(Errors.FENCED_LEADER_EPOCH, errorFor(admin, epoch - 1));
            assertEquals(Errors.UNKNOWN_LEADER_EPOCH, errorFor(admin, epoch + 1));
            assertEquals(Errors.NONE, errorFor(admin, epoch));
            assertEquals(Errors.NONE, errorFor(admin, -1));
        }
    }

    private static ClusterAdmin admin(TestNode of) {
        return ClusterAdmin.open(Map.of("bootstrap.servers", of.bootstrap()));
    }

    private static short errorFor(ClusterAdmin admin, int epoch) {
        var partition = new ListOffsetsRequest.Partition(ORDERS.partition(), epoch, AdminOffsets.LATEST);
        var request = ListOffsetsRequest.DEFAULT.withReplicaId(-1)
                .withTopics(List.of(new ListOffsetsRequest.Topic(ORDERS.topic(), List.of(partition))));
        return admin.links().askAny(request, ListOffsetsResponse.class).topics().getFirst().partitions().getFirst()
                .errorCode();
    }
}
