package moldau.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import moldau.base.Clock;
import moldau.broker.config.ThrottledSet;
import org.junit.jupiter.api.Test;

class ThrottleTest {
    private static final long SECOND = 1_000_000_000L;

    private final Turned clock = new Turned();
    private final Throttle throttle = new Throttle(clock, 11, 1);

    private static final class Turned implements Clock {
        long nanos = -5 * SECOND;

        @Override
        public long nowNanos() {
            return nanos;
        }

        @Override
        public long wallMs() {
            return 0;
        }
    }

    @Test
    void withoutALimitNothingIsMeasured() {
        throttle.record(1 << 30);
        throttle.limit(1);

        assertFalse(throttle.isExceeded());
    }

    @Test
    void urgentBytesPassUntilTheDebtIsHalfASecond() {
        assertFalse(throttle.isOverdrawn());
        throttle.limit(1_000);

        throttle.charge(400);
        assertTrue(throttle.isExceeded());
        assertFalse(throttle.isOverdrawn());

        throttle.charge(400);
        assertTrue(throttle.isOverdrawn());
    }

    @Test
    void whatWentOverIsWaitedForUntilTheRateHasComeDown() {
        throttle.limit(1_000);

        throttle.record(4_500);

        assertTrue(throttle.isExceeded());
        clock.nanos += 4 * SECOND;
        assertTrue(throttle.isExceeded());
        clock.nanos += SECOND;
        assertFalse(throttle.isExceeded());
    }

    @Test
    void samplesOfLongAgoDoNotCount() {
        throttle.limit(1_000);

        throttle.record(50_000);

        clock.nanos += 10 * SECOND;
        assertTrue(throttle.isExceeded());
        clock.nanos += SECOND;
        assertFalse(throttle.isExceeded());
    }

    @Test
    void aSteadyRateBelowTheLimitIsNeverHeldUp() {
        throttle.limit(1_000);
        assertFalse(throttle.isExceeded(), "asked before anything moves, as time begins then");

        for (int i = 0; i < 100; i++) {
            clock.nanos += SECOND;
            throttle.record(900);
            assertFalse(throttle.isExceeded(), "after " + i + " seconds");
        }
    }

    @Test
    void aBatchOfManyWindowsIsWaitedForInFull() {
        throttle.limit(10);

        throttle.charge(1_000_000);

        clock.nanos += 99_990 * SECOND;
        assertTrue(throttle.isExceeded());
        clock.nanos += 10 * SECOND;
        assertFalse(throttle.isExceeded());
    }

    @Test
    void whateverTheSizeOfBatchesTheRateHoldsAndIsReached() {
        for (int batchBytes : new int[] {200, 5_000, 300_000}) {
            var fresh = new Throttle(clock, 11, 1);
            fresh.limit(1_000);
            long moved = 0;
            for (int tenths = 0; tenths < 36_000; tenths++, clock.nanos += SECOND / 10) {
                if (fresh.isExceeded()) continue;
                fresh.charge(batchBytes);
                moved += batchBytes;
            }
            assertTrue(moved >= 3_400_000 && moved <= 3_600_000 + batchBytes, moved + " in batches of " + batchBytes);
        }
    }

    @Test
    void aHigherLimitPaysTheDebtFasterAndNoLimitForgetsIt() {
        throttle.limit(10);
        throttle.charge(1_000_000);

        throttle.limit(2_000_000);
        clock.nanos += SECOND;
        assertFalse(throttle.isExceeded());

        throttle.charge(1L << 40);
        throttle.limit(Throttle.NONE);
        clock.nanos += 11 * SECOND;
        throttle.limit(10);
        assertFalse(throttle.isExceeded());
    }

    @Test
    void noMoreThanAWindowIsAskedForAtOnce() {
        assertEquals(Integer.MAX_VALUE, throttle.portionBytes());
        throttle.limit(10);
        assertEquals(110, throttle.portionBytes());
    }

    @Test
    void aPacedCopyReachesTheRateWithoutBurstsWhateverTheRoundTrip() {
        for (long roundTripMs : new long[] {1, 30, 200}) {
            Throttle paced = Throttle.paced(clock, 11, 1);
            paced.limit(5_000_000);
            clock.nanos += 60 * SECOND;
            var bySecond = new long[60];
            for (long ms = 0; ms < 60_000;) {
                long passedMs = paced.isExceeded() ? paced.pauseMs() : roundTripMs;
                if (!paced.isExceeded()) {
                    int bytes = paced.pacedBytes(roundTripMs);
                    assertEquals(5_000 * Math.max(10, roundTripMs), bytes);
                    paced.charge(bytes);
                    bySecond[(int) (ms / 1_000)] += bytes;
                }
                ms += passedMs;
                clock.nanos += passedMs * 1_000_000;
            }

            assertEquals(5e6, Arrays.stream(bySecond).average().orElseThrow(), 2e5);
            assertTrue(Arrays.stream(bySecond).max().orElseThrow() <= 6_500_000, Arrays.toString(bySecond));
        }
    }

    @Test
    void aListNamesReplicasOrAllOfThem() {
        ThrottledSet some = ThrottledSet.of(List.of("0:1", "12:3"));

        assertTrue(some.has(12, 3));
        assertFalse(some.has(1, 23));
        assertFalse(some.has(0, 3));
        assertTrue(ThrottledSet.of(List.of("*")).has(5, 6));
        assertFalse(ThrottledSet.NONE.has(0, 1));
    }
}
