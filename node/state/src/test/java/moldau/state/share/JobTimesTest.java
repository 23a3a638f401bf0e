package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.state.share.JobTimes.Count;
import org.junit.jupiter.api.Test;

class JobTimesTest {
    private static final long NOW = 10_000;

    private final JobTimes times = new JobTimes(new Scheduling(1_000, 60_000, "at", true, -1));

    private void follow(long start, StateBatch... batches) {
        times.follow(new ShareProgress(start, 0, List.of(batches)), 0);
    }

    private void add(long offset, long key, long notBeforeMs) {
        times.add(new RecordTraits(offset, key, notBeforeMs, 0, false), NOW - 500, NOW);
    }

    @Test
    void aJobLagsFromItsTimeOnAndSoDoThoseBehindItsKey() {
        follow(0, new StateBatch(1, 1, DeliveryState.ACKNOWLEDGED, 1));
        add(0, 7, NOW + 100);
        add(1, 8, -1);
        add(2, 7, -1);
        assertEquals(new Count(0, 2, 0), times.count(3, NOW));
        assertEquals(new Count(2, 0, 30), times.count(3, NOW + 130));
        follow(2);
        assertEquals(new Count(1, 0, 40), times.count(3, NOW + 140));
    }

    @Test
    void aJobInBackoffIsNotDue() {
        follow(0, new StateBatch(0, 0, DeliveryState.AVAILABLE, 2, NOW));
        add(0, 7, -1);
        assertEquals(new Count(0, 1, 0), times.count(1, NOW + 1_999));
        assertEquals(new Count(1, 0, 5), times.count(1, NOW + 2_005));
    }

    @Test
    void jobsThatWereNotReadCountAndAResetReadsThemAgain() {
        follow(0);
        for (int i = 0; i < 5_000; i++) add(i, RecordTraits.NO_KEY, i % 2 == 0 ? Long.MAX_VALUE : -1);
        assertEquals(new Count(2_510, 2_500, 500), times.count(5_010, NOW));
        times.follow(ShareProgress.startingAt(0), 4_000);
        assertEquals(new Count(500, 500, 500), times.count(5_000, NOW));
        follow(5_000);
        assertTrue(times.heapBytes() < 1_000);
        follow(10);
        assertEquals(10, times.nextWanted(0));
        assertEquals(new Count(4_990, 0, -1), times.count(5_000, NOW));
    }
}
