package moldau.replication.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class DoubtingTest {
    private static final int SEEDS = 60;

    @Test
    void aDeadLeaderIsReplacedAtOnce() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedQuorum quorum = settled(seed, _ -> true);
            SimulatedQuorum.Node old = quorum.leader();
            // One follower may get this record and another not, so that the first to stand can lose.
            quorum.append(old);
            quorum.run(quorum.random(6));

            quorum.kill(old);
            quorum.run(500);

            assertAllFollowAnother(quorum, old);
        }
    }

    @Test
    void aSilentLeaderIsReplacedBeforeTheFetchTimeout() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedQuorum quorum = settled(seed, _ -> true);
            SimulatedQuorum.Node old = quorum.leader();

            for (var each : quorum.nodes) {
                if (seed % 3 != 0) quorum.cutLink(old.id, each.id, true);
                if (seed % 3 != 1) quorum.cutLink(each.id, old.id, true);
            }
            quorum.run(seed % 3 == 0 ? 2_300 : 1_800);

            assertAllFollowAnother(quorum, old);
        }
    }

    @Test
    void oneVoterThatIsCutOffDeposesNobody() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedQuorum quorum = settled(seed, _ -> true);
            SimulatedQuorum.Node leader = quorum.leader();
            int epoch = leader.machine.epoch();

            quorum.cutLink(leader.id, leader.id % 3 + 1, true);
            quorum.run(10_000);

            assertSame(leader, quorum.leader());
            assertEquals(epoch, leader.machine.epoch());
        }
    }

    @Test
    void aQuorumWithOlderVotersElectsAtTheirPace() {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedQuorum quorum = settled(seed, id -> id == 1);
            SimulatedQuorum.Node old = quorum.leader();

            quorum.kill(old);
            quorum.run(15_000);

            assertAllFollowAnother(quorum, old);
        }
    }

    /// Three or five voters, and an observer.
    private static SimulatedQuorum settled(int seed, IntPredicate isFast) {
        var quorum = new SimulatedQuorum(seed, seed % 2 == 0 ? 3 : 5, 1, 0, isFast);
        quorum.faults(0, 3);
        quorum.run(20_000 + quorum.random(500));
        return quorum;
    }

    private static void assertAllFollowAnother(SimulatedQuorum quorum, SimulatedQuorum.Node old) {
        int leader = quorum.leader() == null ? old.id : quorum.leader().id;
        assertNotEquals(old.id, leader, quorum::toString);
        for (var each : quorum.nodes) if (each != old) assertEquals(leader, each.machine.leaderId(), quorum::toString);
    }
}
