package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import moldau.state.cluster.PartitionChange.Election;
import moldau.wire.Uuid;
import moldau.wire.record.PartitionChangeRecord;
import org.junit.jupiter.api.Test;

/// Unclean elections for a leaderless partition that moves from brokers 1 and 2 to brokers 3 and 2.
class HalfMadeCopyTest {
    private static final PartitionImage MOVING = new PartitionImage(Ids.of(List.of(3, 2, 1)),
            List.of(Uuid.ZERO, Uuid.ZERO, Uuid.ZERO), Ids.NONE, Ids.of(1), Ids.of(3), Ids.of(1), Ids.of(1),
            PartitionImage.NO_LEADER, (byte) 0, 3, 9);

    private static PartitionChangeRecord elect(Election election, Integer... alive) {
        return PartitionChange.of(new Uuid(1, 2), 0, MOVING,
                PartitionChange.Wanted.unchanged(MOVING).withElection(election),
                new PartitionChange.Around(List.of(alive)::contains, 1, true, (short) 30, _ -> Uuid.ZERO));
    }

    @Test
    void itLosesAgainstAReplicaThatIsOutOfSync() {
        assertEquals(2, elect(Election.UNCLEAN, 2, 3).leader());
        assertEquals(2, elect(Election.FORCED, 2, 3).leader());
    }

    @Test
    void aloneItLeadsOnlyIfAnOperatorAsks() {
        assertNull(elect(Election.UNCLEAN, 3));
        assertEquals(3, elect(Election.FORCED, 3).leader());
    }
}
