package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Uuid;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.TopicRecord;
import org.junit.jupiter.api.Test;

class NodeProbesTest {
    private static final long EPOCH = 7;
    private static final Uuid TOPIC = new Uuid(1, 1_000);
    private static final Uuid DISK = new Uuid(2, 1_000);
    private static final PartitionRecord BEHIND = PartitionRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(0)
            .withReplicas(List.of(1, 2)).withIsr(List.of(2)).withLeader(2).withLeaderEpoch(0).withPartitionEpoch(0)
            .withDirectories(Collections.nCopies(2, DISK));
    private static final List<String> WAITS = List.of("the replica of orders-0 is not in sync yet");

    private static List<String> behind(PartitionRecord partition, long epoch, boolean hasFailedDirectory) {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        fold.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(1).withBrokerEpoch(EPOCH).withFenced(false)
                .withLogDirs(List.of(DISK)));
        fold.apply(TopicRecord.DEFAULT.withName("orders").withTopicId(TOPIC));
        fold.apply(partition);
        return NodeProbes.replicasBehind(fold.publish().after(), 1, epoch, hasFailedDirectory);
    }

    @Test
    void aBrokerWaitsUntilTheMetadataOfThisStartListsItInSync() {
        assertEquals(WAITS, behind(BEHIND, EPOCH, false));
        assertEquals(List.of(), behind(BEHIND.withIsr(List.of(2, 1)), EPOCH, false));
        assertEquals(List.of("the metadata does not list this broker as running yet"),
                behind(BEHIND.withIsr(List.of(2, 1)), EPOCH + 1, false));
    }

    @Test
    void itDoesNotWaitForAPartitionWithoutALeaderOrForANewReplica() {
        assertEquals(List.of(), behind(BEHIND.withLeader(-1), EPOCH, false));
        assertEquals(List.of(), behind(BEHIND.withAddingReplicas(List.of(1)), EPOCH, false));
    }

    @Test
    void itWaitsForTheReplicasOfAReplacedDiskButNotOfAFailedOne() {
        PartitionRecord elsewhere = BEHIND.withDirectories(Collections.nCopies(2, new Uuid(3, 1_000)));

        assertEquals(WAITS, behind(elsewhere, EPOCH, false));
        assertEquals(List.of(), behind(elsewhere, EPOCH, true));
        assertEquals(WAITS, behind(BEHIND, EPOCH, true));
    }
}
