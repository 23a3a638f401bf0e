package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.base.sim.Weather;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.Test;

/// With `moldau.durability=fsync` a follower reports what it has synced at once, however many quiet partitions it
/// follows from the same leader. The time is virtual.
class SyncedReplicationTest {
    @Test
    void aRecordDoesNotWaitUntilTheFetchesOfQuietPartitionsTimeOut() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
        var profile = new Profile(Profile.Shape.BROKERS, new Profile.Storage(1, 30, 3, 2, true, 1 << 20, 600_000),
                new Profile.Load(1, 0, 1, 40, 1, 10, 2000, 8000),
                Profile.drawn(1, Profile.Shape.BROKERS).troubles(), Weather.CALM, 6);

        Report report = Simulation.run(Plan.of(1, profile).withFaults(List.of()));

        assertTrue(report.held(), report::toString);
        assertTrue(report.acknowledged() > 80, report::toString);
        // The first records wait until the partitions have leaders and the producer has an id.
        assertTrue(report.reached().getOrDefault(Sender.SLOW, 0) < report.acknowledged() / 10, report::toString);
    }
}
