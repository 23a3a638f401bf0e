package moldau.trials.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import moldau.trials.soak.InvoiceHistory.Fate;
import moldau.trials.soak.KeyHistory.Update;
import org.junit.jupiter.api.Test;

/// The checks of the soak test accept what Kafka allows, and find each kind of miss.
class SoakChecksTest {
    @Test
    void eachOrderNeedsOneInvoiceFromATransactionThatWasNotAborted() {
        var history = new InvoiceHistory();
        history.note(0, Fate.ABORTED);
        history.note(1, Fate.COMMITTED);
        history.note(2, Fate.UNKNOWN);
        history.note(3, Fate.UNKNOWN);
        List<String> orders = List.of("a", "b");

        assertEquals(List.of(), history.judge(orders, List.of("1 a", "3 b")));
        assertEquals(List.of("processed twice: order b"), history.judge(orders, List.of("1 a", "2 b", "3 b")));
        assertEquals(List.of("aborted, and read: invoice 0 b"), history.judge(orders, List.of("1 a", "0 b")));
        assertEquals(List.of("no invoice: order a", "lost: transaction 1"), history.judge(orders, List.of("3 b")));

        history.followed("0 a");
        history.followed("1 a");
        history.followed("1 a");
        assertEquals(List.of("read twice: invoice 1 a", "read, but not committed in the end: invoice 0 a"),
                history.judge(orders, List.of("1 a", "3 b")));
    }

    @Test
    void aJobMayComeAgainUntilItsAcceptanceIsConfirmedButNeverEarly() {
        var history = new JobHistory();
        history.sent(0, 1_000);
        history.acknowledged(0);
        history.sent(1, 0);
        assertEquals(List.of("never processed: job 0"), history.judge(List.of(0)));

        history.delivered(0, 1_000);
        history.accepted(0, false);
        history.delivered(0, 2_000);
        history.accepted(0, true);
        assertEquals(List.of(), history.judge(List.of(0, 1)));
        assertEquals(List.of("twice in the log: job 1", "lost: job 0"), history.judge(List.of(1, 1)));

        history.delivered(0, 999);
        history.accepted(0, true);
        assertEquals(List.of("delivered 1 ms early: job 0", "acceptance confirmed twice: job 0"),
                history.judge(List.of(0)));
    }

    @Test
    void compactionKeepsTheLastValueOfEachKeyAndRevivesNone() {
        var old = new Update("kept", "old");
        var last = new Update("kept", "last");
        var deleted = new Update("deleted", "value");
        var history = new KeyHistory();
        history.acknowledged(0, old);
        history.acknowledged(1, deleted);
        history.acknowledged(2, last);
        history.acknowledged(3, new Update("deleted", null));

        assertEquals(List.of(), history.judge(new TreeMap<>(Map.of(2L, last))));
        assertEquals(List.of("kept is old, not last"), history.judge(new TreeMap<>(Map.of(0L, old))));
        assertEquals(List.of("deleted is value, not null"),
                history.judge(new TreeMap<>(Map.of(1L, deleted, 2L, last))));
        assertEquals(List.of("not acknowledged at offset 4: " + last),
                history.judge(new TreeMap<>(Map.of(2L, last, 4L, last))));
    }

    @Test
    void aWarmUpAndABurstAreLevelButASmallLeakInEachMinuteIsNot() {
        assertEquals(List.of(), trend(55, minute -> new ResourceSample(60L * minute, 1, 20 + Math.min(minute, 10),
                minute == 54 ? 400 : 150, 40, 300 + minute % 7)).misses());

        IntFunction<ResourceSample> leaking = minute ->
                new ResourceSample(60L * minute, 1, 20 + minute / 5.0, 150 + minute, 40 + minute / 3, 300 + minute);
        assertEquals(List.of("heap", "resident", "threads", "open files"),
                trend(55, leaking).misses().stream().map(each -> each.replaceAll(" \\d.*", "")).toList());
        assertTrue(trend(3, leaking).figures().contains("too short to judge"));
    }

    private static SoakOutcome trend(int minutes, IntFunction<ResourceSample> sample) {
        return new ResourceTrend(IntStream.range(0, minutes).mapToObj(sample).toList()).judge();
    }
}
