package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.base.Loops;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.trials.scale.OpenedConnections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A mirror's connections to its source do not grow with the number of the broker's event loops.
@Tag("long")
class ManyLoopsMirrorTest {
    private static final int PARTITIONS = 128;

    @Test
    void theLoopsOfALargeBrokerShareTheirConnections() {
        var universe = new Universe(1, Weather.CALM);
        Map<String, Integer> opened = OpenedConnections.count(universe);
        var west = new SiteAdmin(universe, new Site(universe, "west", 1, false, 1));
        var east = new SiteAdmin(universe, new Site(universe, "east", 1, false, Loops.COUNT_MAX));
        universe.after(1, () -> west.site.start(1));
        universe.after(1, () -> east.site.start(1));
        west.create("events", PARTITIONS, Map.of());
        east.createMirror(west.site, Map.of());

        for (int i = 0; i < PARTITIONS; i++) west.write(new TopicPartition("events", i), "key", "x".repeat(1_000 * i));
        for (int i = 0; i < PARTITIONS; i++) {
            var partition = new TopicPartition("events", i);
            east.until(partition + " is copied", () -> east.has(partition, each -> each.end() == 1));
        }

        // Each group of loops has three for fetches and one for metadata, and the manager has its own.
        assertTrue(opened.get("moldau-mirror-" + SiteAdmin.MIRROR) <= 4 * Loops.CONNECTED_MAX + 2, opened::toString);
    }
}
