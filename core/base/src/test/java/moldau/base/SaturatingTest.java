package moldau.base;

import static moldau.base.Saturating.NEVER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;

final class SaturatingTest {
    private static final long[] EDGES = {
        Long.MIN_VALUE, Long.MIN_VALUE + 1, Long.MIN_VALUE / 2, -3_037_000_500L, -2, -1, 0, 1, 2, 1_000_000,
        3_037_000_499L, 3_037_000_500L, Long.MAX_VALUE / 2, Long.MAX_VALUE / 2 + 1, Long.MAX_VALUE - 1};

    @Test
    void aResultIsTheLongThatIsNearestToTheTrueOne() {
        for (long one : EDGES) {
            for (long other : EDGES) {
                BigInteger left = BigInteger.valueOf(one);
                BigInteger right = BigInteger.valueOf(other);
                assertEquals(nearest(left.add(right)), Saturating.plus(one, other), one + " + " + other);
                assertEquals(nearest(left.subtract(right)), Saturating.minus(one, other), one + " - " + other);
                assertEquals(nearest(left.multiply(right)), Saturating.times(one, other), one + " * " + other);
            }
        }
    }

    @Test
    void neverStaysNever() {
        for (long each : EDGES) {
            assertEquals(NEVER, Saturating.plus(each, NEVER));
            assertEquals(NEVER, Saturating.plus(NEVER, each));
            assertEquals(NEVER, Saturating.minus(NEVER, each));
        }
        assertEquals(NEVER, Saturating.nanos(NEVER));
        assertEquals(NEVER, Clock.nanosPast(NEVER));
    }

    @Test
    void narrowingStopsAtTheEndsOfAnInt() {
        assertEquals(Integer.MAX_VALUE, Saturating.toInt(1L << 32));
        assertEquals(Integer.MIN_VALUE, Saturating.toInt(Long.MIN_VALUE));
        assertEquals(-7, Saturating.toInt(-7));
    }

    private static long nearest(BigInteger exact) {
        return exact.max(BigInteger.valueOf(Long.MIN_VALUE)).min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
    }
}
