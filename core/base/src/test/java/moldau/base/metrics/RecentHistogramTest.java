package moldau.base.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RecentHistogramTest {
    private static final long SECOND = 1_000_000_000L;

    private final RecentHistogram recent = new RecentHistogram(0);

    @Test
    void aValueStaysForHalfAMinuteAtLeastAndForAMinuteAtMost() {
        recent.add(1, 0);
        recent.add(2, 29 * SECOND);
        recent.add(4, 30 * SECOND);

        assertEquals(7, recent.snapshot(59 * SECOND).sum());
        assertEquals(4, recent.snapshot(60 * SECOND).sum());
        assertEquals(0, recent.snapshot(90 * SECOND).count());
    }

    @Test
    void theFirstReaderAfterALongTimeGetsNoOldValues() {
        recent.add(1, 0);
        recent.add(2, 30 * SECOND);

        assertEquals(0, recent.snapshot(3_600 * SECOND).count());
    }
}
