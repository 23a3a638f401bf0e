package moldau.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class PartitionTest {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /// A follower may ask where an epoch ends before the leader has appended anything (I3).
    @Test
    void aNewLeaderNotesItsEpochBeforeItsFirstRecord() {
        var broker = new TwoLoops(1, Weather.CALM);

        Partition partition = broker.shard(0).partition(TwoLoops.TOPIC, 0);

        assertEquals(0, partition.log().endOffset());
        assertEquals(partition.leaderEpoch(), partition.log().latestEpoch());
    }

    /// A replica that kept reporting the lower start could not join the in-sync replicas, and DeleteRecords would hang.
    @Test
    void aStartThatRetentionRaisesDuringACheckpointIsConfirmedToo() {
        var broker = new TwoLoops(1, Weather.CALM);
        Shard shard = broker.shard(0);
        Partition partition = shard.partition(TwoLoops.TOPIC, 0);
        for (int i = 0; i < 3; i++) broker.append(0);
        assertTrue(broker.universe.runUntil(() -> partition.log().highWatermark() == 3, PATIENCE_NANOS));
        var checkpoints = new ArrayDeque<Long>();
        shard.starts(each -> checkpoints.add(each.log().tier().deletedBefore()));

        broker.on(shard.loop(), () -> {
            partition.raiseStart(1);
            // The start rises again in the log, and no second checkpoint is asked for.
            partition.log().raiseStart(2);
            while (!checkpoints.isEmpty()) partition.startCheckpointed(checkpoints.poll());
        });
        assertTrue(broker.universe.runUntil(() -> partition.log().startOffset() == 2, PATIENCE_NANOS));

        assertEquals(2, partition.confirmedStart());
    }
}
