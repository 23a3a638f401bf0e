package moldau.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {
    private final AdaptiveTimeout delays = new AdaptiveTimeout();

    @Test
    void patienceFollowsTheWorstRecentDelayAndFades() {
        delays.saw(400, 0);
        assertEquals(1_000, delays.patienceMs(0));

        delays.saw(900, 0);
        delays.saw(600, 0);

        assertEquals(1_800, delays.patienceMs(0));
        assertEquals(1_000, delays.patienceMs(60_000));
    }

    @Test
    void eachFalseAlarmDoublesThePatienceUpToALimit() {
        delays.saw(1_900, 0);
        assertEquals(2_000, delays.patienceMs(0));
        delays.saw(3_000, 0);
        delays.saw(7_000, 0);
        assertEquals(4_000, delays.patienceMs(0));
    }

    @Test
    void anOutageIsNoUsualDelay() {
        delays.saw(30_000, 0);
        assertEquals(1_000, delays.patienceMs(0));
    }
}
