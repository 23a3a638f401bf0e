package moldau.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeQuorumResponse;
import org.junit.jupiter.api.Test;

class StopCheckTest {
    private static final long NOW_MS = 100_000;

    private static String outcome(StopCheck check) {
        return !check.obstacles().isEmpty() ? "no" : check.warnings().isEmpty() ? "yes" : "warning";
    }

    private static String ofNodeOne(List<Integer> replicas, List<Integer> isr, int minIsr) {
        var check = new StopCheck(1);
        check.partition("orders", 0, replicas, isr, minIsr);
        return outcome(check);
    }

    /// @param caughtUpMs of the voters 1, 2 and so on; the last one leads
    private static StopCheck quorum(int node, long... caughtUpMs) {
        var voters = new ArrayList<DescribeQuorumResponse.ReplicaState>();
        for (long each : caughtUpMs) {
            voters.add(new DescribeQuorumResponse.ReplicaState(voters.size() + 1, Uuid.ZERO, 0, NOW_MS, each));
        }
        var check = new StopCheck(node);
        check.quorum(DescribeQuorumResponse.Partition.DEFAULT.withLeaderId(voters.size()).withCurrentVoters(voters),
                StopCheck.CAUGHT_UP_MS);
        return check;
    }

    @Test
    void aBrokerStaysWhileAPartitionNeedsIt() {
        assertEquals("yes", ofNodeOne(List.of(1, 2, 3), List.of(1, 2, 3), 2));
        assertEquals("no", ofNodeOne(List.of(1, 2, 3), List.of(1, 2), 2));
        assertEquals("no", ofNodeOne(List.of(1, 2, 3), List.of(1), 1));
        assertEquals("yes", ofNodeOne(List.of(1, 2, 3), List.of(2, 3), 2), "it is not in sync anyway");
        assertEquals("no", ofNodeOne(List.of(1, 2, 3), List.of(2), 2), "the partition waits for it to catch up");
        assertEquals("yes", ofNodeOne(List.of(2, 3, 4), List.of(2), 2), "the partition is not its own");
    }

    @Test
    void aReplicaThatIsBeingAddedCountsOnceItIsInSync() {
        assertEquals("yes", ofNodeOne(List.of(1, 2, 3), List.of(1, 2, 4), 2));
        assertEquals("no", ofNodeOne(List.of(2, 3, 4), List.of(1, 2), 2));
    }

    @Test
    void aPartitionThatCanNeverSpareAReplicaOnlyWarnsUnlessAnotherIsMissing() {
        assertEquals("warning", ofNodeOne(List.of(1), List.of(1), 2));
        assertEquals("warning", ofNodeOne(List.of(1, 2), List.of(1, 2), 2));
        assertEquals("no", ofNodeOne(List.of(1, 2), List.of(1), 2));
    }

    @Test
    void theOnlyWholeReplicaStaysWhileItIsCopied() {
        var check = new StopCheck(1);
        check.reassignment("spare", 0, List.of(3), List.of(1, 2));
        check.reassignment("resting", 0, List.of(), List.of(1));
        check.reassignment("orders", 0, List.of(3), List.of(1));

        assertEquals(List.of("1 partition would lose the only whole replica during a reassignment: orders-0"),
                check.obstacles());
    }

    @Test
    void aControllerStaysWhileTheMajorityNeedsIt() {
        assertEquals("yes", outcome(quorum(1, NOW_MS, NOW_MS - 1_000, NOW_MS)));
        assertEquals(List.of("the quorum would lose its majority, because controller 2 is down or not caught up"),
                quorum(1, NOW_MS, NOW_MS - 3_000, NOW_MS).obstacles());
        assertEquals("no", outcome(quorum(3, NOW_MS, -1, NOW_MS)));
        assertEquals("yes", outcome(quorum(2, NOW_MS, -1, NOW_MS)), "it is the one that is behind");
        assertEquals("yes", outcome(quorum(1, NOW_MS, -1, NOW_MS, NOW_MS, NOW_MS)));
        assertEquals("no", outcome(quorum(1, NOW_MS, -1, NOW_MS, NOW_MS)), "two of four are no majority");
        assertEquals("yes", outcome(quorum(7, NOW_MS, -1, NOW_MS)), "it is no voter");
        assertEquals("warning", outcome(quorum(1, NOW_MS)));
        assertEquals("warning", outcome(quorum(1, NOW_MS, NOW_MS)));
    }

    @Test
    void manyPartitionsMakeOneLine() {
        var check = new StopCheck(1);
        for (int i = 0; i < 5; i++) check.partition("a", i, List.of(1, 2, 3), List.of(1, 2), 2);

        assertEquals(List.of("5 partitions would fall below min.insync.replicas: a-0, a-1, a-2 and 2 more"),
                check.obstacles());
    }
}
