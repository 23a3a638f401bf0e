package moldau.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class PartitionTest {
    /// A follower may ask where an epoch ends before the leader has appended anything (I3).
    @Test
    void aNewLeaderNotesItsEpochBeforeItsFirstRecord() {
        var broker = new TwoLoops(1, Weather.CALM);

        Partition partition = broker.shard(0).partition(TwoLoops.TOPIC, 0);

        assertEquals(0, partition.log().endOffset());
        assertEquals(partition.leaderEpoch(), partition.log().latestEpoch());
    }
}
