package moldau.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.balance.PastMove.Outcome;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;

class MoveHistoryTest {
    private final ModelCluster cluster = new ModelCluster();
    private final MoveHistory history = new MoveHistory();

    private static PastMove move(long atMs, int partition, List<Integer> to, PlannedMove.Inside inside) {
        return new PastMove(atMs, new PlannedMove(new TopicPartition("a.b-c", partition), List.of(1, 2), to,
                MoveReason.DISK, ClusterLayout.UNKNOWN, inside), false, Outcome.DONE);
    }

    /// Returns whether there was anything to save.
    private boolean save() {
        history.see(cluster.layout(), 10_000);
        MoveOrders orders = MoveOrders.empty();
        history.save(false, orders);
        cluster.carryOut(orders, BalancedModel.ALL_STEPS);
        return !orders.isEmpty();
    }

    @Test
    void theStoredTextIsReadAndWhatIsDamagedIsLeftOut() {
        PastMove inside = move(7, 0, List.of(1, 2), new PlannedMove.Inside(2, "C:\\data, \u00e4"));

        assertEquals(List.of(move(5, 3, List.of(4, 2), null), inside), PastMove.parseAll(inside.text()
                + ",,5:a.b-c:3:1.2:4.2:7:balancer:done,5:t:0:1:2:99:balancer:done,5:t:0:1:1:7:balancer:done:1:%z,x"));
    }

    @Test
    void theNewestMovesAreKeptAndChangesOfLeaderDoNotPushThemOut() {
        for (int i = 0; i < 1_000; i++) history.add(move(i, i, List.of(3, 2), null), true);
        for (int i = 1_000; i < 2_000; i++) history.add(move(i, i, List.of(2, 1), null), true);
        assertTrue(save());
        assertFalse(save());

        List<PastMove> stored = PastMove.parseAll(cluster.settingsOf("").get(MoveHistory.SETTING));
        assertEquals(1_999, stored.getLast().atMs());
        assertEquals(999, stored.get(stored.size() - 51).atMs());
        assertTrue(stored.size() > 300 && stored.size() < 500, stored.size() + " moves");
        assertEquals(1_000, history.left().size());
    }

    @Test
    void aHistoryThatTheBrokerHidesIsNotOverwritten() {
        cluster.settingsOf("").put(MoveHistory.SETTING, null);
        history.add(move(1, 0, List.of(3, 2), null), true);

        assertFalse(save());
    }
}
