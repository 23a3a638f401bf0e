package moldau.client.engine.producer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.Event;
import moldau.client.config.ProducerSettings;
import moldau.client.net.Leaders;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class PartitioningTest {
    private static final Leaders.Topic TOPIC =
            new Leaders.Topic("t", Uuid.ZERO, Errors.NONE, new int[] {1, 2, 1, 2}, new int[4]);

    private static Set<Integer> chosenIn(String rack) {
        var settings = Settings.parse(ProducerSettings.TABLE, Map.of("bootstrap.servers", "broker:1",
                "partitioner.rack.aware", "true", "client.rack", rack, "batch.size", "1")).orThrow();
        var random = new Universe(5, Weather.CALM).host("producer").boot(1).random();
        var partitioning = new Partitioning(settings, broker -> "rack-" + broker, random, () -> 0);
        var chosen = new TreeSet<Integer>();
        for (int i = 0; i < 100; i++) chosen.add(partitioning.of(Event.of("t", null, null), TOPIC, Map.of(), 10));
        return chosen;
    }

    @Test
    void smallRecordsWithoutAKeyFillTheirBatchBeforeTheyMoveOn() {
        var settings = Settings.parse(ProducerSettings.TABLE, Map.of("bootstrap.servers", "broker:1")).orThrow();
        var random = new Universe(5, Weather.CALM).host("producer").boot(1).random();
        var partitioning = new Partitioning(settings, _ -> null, random, () -> 0);
        var firstBatch = new TreeSet<Integer>();
        var all = new TreeSet<Integer>();
        for (int i = 0; i < 20_000; i++) {
            int partition = partitioning.of(Event.of("t", null, null), TOPIC, Map.of(), 50);
            partitioning.took(20);
            if (i < 800) firstBatch.add(partition);
            all.add(partition);
        }

        assertEquals(1, firstBatch.size());
        assertEquals(Set.of(0, 1, 2, 3), all);
    }

    @Test
    void recordsWithoutAKeyStayInTheRackIfAnythingIsLedThere() {
        assertEquals(Set.of(1, 3), chosenIn("rack-2"));
        assertEquals(Set.of(0, 1, 2, 3), chosenIn("rack-9"));
    }
}
