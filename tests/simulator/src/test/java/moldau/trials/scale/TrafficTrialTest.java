package moldau.trials.scale;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TrafficTrialTest {
    /// The clients fail on any error, so this also shows that replicas keep up while connections move.
    @Test
    void clientsProduceAndFetchOnBrokersWithSeveralLoops() {
        TrafficTrial.Throughput found = new TrafficTrial(new TrafficTrial.Load(3, 24, 12, 2, 2 << 20), 4).run();

        assertTrue(found.produced() > 0 && found.fetched() > 0, found::toString);
    }

    @Test
    void aRequestCannotSpreadOverMorePartitionsThanItsBrokerLeads() {
        assertThrows(IllegalArgumentException.class, () -> new TrafficTrial.Load(3, 8, 12, 3, 1 << 20));
    }
}
