package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AffinityTest {
    private final Affinity affinity = new Affinity();

    /// Repeats the requests until the connection should move.
    ///
    /// @return the loop and the number of requests, or "stays"
    private String outcome(int here, long... owners) {
        for (int i = 0; i < 3 * Affinity.SERIES_MAX; i++) {
            int loop = affinity.used(owners[i % owners.length], here);
            if (loop != Affinity.STAY) return loop + " after " + (i + 1);
        }
        return "stays";
    }

    @Test
    void eachMoveTakesTwiceTheRequests() {
        assertEquals("63 after 4", outcome(0, 1L << 63));
        assertEquals("2 after 8", outcome(63, 1L << 2));
        assertEquals("0 after 16", outcome(2, 1L));
    }

    @Test
    void aConnectionMovesToTheLoopThatAllItsRequestsNeed() {
        assertEquals("2 after 4", outcome(0, 0b0110, 0b1100));
    }

    @Test
    void aConnectionStaysIfNoOtherLoopIsClearlyBetter() {
        assertEquals("stays", outcome(0, 0b0011));
        assertEquals("stays", outcome(0, 0b1110));
        assertEquals("stays", outcome(0, 0b0010, 0b0100));
        assertEquals("stays", outcome(0, 0b0010, 0b0010, 0b0001));
        assertEquals("stays", outcome(0, 0));
    }
}
