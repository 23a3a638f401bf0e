package moldau.cli.race;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class UnqueuedRateTest {
    @Test
    void aClusterWithRoomIsComparedAtAQuarterOfItsHighestRate() throws Exception {
        assertEquals(16, UnqueuedRate.find(64, rate -> 2 + rate / 16));
    }

    @Test
    void aLatencyThatIsEquallyHighAtSeveralRatesStillCountsAsAQueue() throws Exception {
        assertEquals(2, UnqueuedRate.find(64, rate -> rate > 3 ? 50 : 3));
    }

    @Test
    void theSearchEndsAtANearlyIdleRate() throws Exception {
        assertEquals(0.3, UnqueuedRate.find(64, rate -> rate > 0.3 ? 50 : 3));
        assertEquals(0.1, UnqueuedRate.find(1.6, _ -> Double.NaN));
    }
}
