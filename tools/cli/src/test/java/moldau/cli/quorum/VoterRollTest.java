package moldau.cli.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import moldau.client.engine.admin.AdminQuorum;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.DescribeQuorumResponse.ReplicaState;
import org.junit.jupiter.api.Test;

class VoterRollTest {
    /// @param heardMs when voters 1, 2, … last fetched; 1 leads
    private static VoterRoll roll(long... heardMs) {
        var voters = new ArrayList<ReplicaState>();
        for (long each : heardMs) {
            voters.add(ReplicaState.DEFAULT.withReplicaId(voters.size() + 1).withLastFetchTimestamp(each));
        }
        return VoterRoll.of(new AdminQuorum.Status(
                DescribeQuorumResponse.Partition.DEFAULT.withLeaderId(1).withCurrentVoters(voters), List.of()));
    }

    @Test
    void onlyWhoIsHeardFromMayStillFail() {
        assertEquals("0 may fail", roll(9_000).outlook());
        assertEquals("1 may fail", roll(9_000, 8_500, 8_900).outlook());
        assertEquals("0 may fail: node 3 is not responding", roll(9_000, 8_500, 1_000).outlook());
        assertEquals("0 may fail: nodes 2, 5 are not responding", roll(9_000, -1, 9_000, 9_000, 10).outlook());
    }

    @Test
    void theDeadMayLeaveWhereTheLivingMayNot() {
        VoterRoll oneDead = roll(9_000, 8_500, 1_000);

        assertEquals(0, oneDead.without(3).spare());
        assertEquals(-1, oneDead.without(2).spare());
        assertEquals(-1, roll(9_000).without(1).spare());
    }

    @Test
    void aStaticVoterThatStopsStillCountsTowardsTheMajority() {
        assertEquals(0, roll(9_000, 8_500, 8_900).withStopped(2).spare());
        assertEquals(0, roll(9_000, 8_500, 1_000).withStopped(3).spare());
        assertEquals(-1, roll(9_000, 8_500, 1_000).withStopped(2).spare());
        assertEquals(-1, roll(9_000, 8_500).withStopped(2).spare());
        assertEquals(-1, roll(9_000).withStopped(1).spare());
    }
}
