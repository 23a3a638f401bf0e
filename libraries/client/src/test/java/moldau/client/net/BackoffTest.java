package moldau.client.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.base.Random;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private static final int LEAST = 0;

    /// Always draws the same share of what it may.
    private record Drawn(int share) implements Random {
        @Override
        public int below(int bound) {
            return (bound - 1) * share;
        }

        @Override
        public long bits() {
            return share;
        }
    }

    @Test
    void itDoublesAfterEachFailureUpToItsBound() {
        var backoff = new Backoff(100, 1_000);

        assertEquals(80, backoff.ms(1, new Drawn(LEAST)));
        assertEquals(160, backoff.ms(2, new Drawn(LEAST)));
        assertEquals(640, backoff.ms(4, new Drawn(LEAST)));
        assertEquals(1_000, backoff.ms(5, new Drawn(1)));
        assertEquals(1_000, backoff.ms(2_000_000_000, new Drawn(1)));
    }

    @Test
    void clientsThatFailedTogetherComeBackApart() {
        assertEquals(120, new Backoff(100, 1_000).ms(1, new Drawn(1)));
    }

    @Test
    void aFirstPauseBeyondTheBoundIsTheBound() {
        assertEquals(500, new Backoff(2_000, 500).ms(1, new Drawn(LEAST)));
    }

    @Test
    void aPauseBeyondWhatMillisecondsHoldIsTheBound() {
        assertTrue(new Backoff(1L << 40, 1L << 41).ms(60, new Drawn(LEAST)) >= 1L << 40);
    }
}
