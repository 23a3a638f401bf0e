package moldau.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.base.LogDir;
import moldau.base.metrics.Exposition;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Readings;
import moldau.base.metrics.Recent;
import moldau.base.sim.Weather;
import org.junit.jupiter.api.Test;

class FlushTimesTest {
    private static final long MILLI = 1_000_000L;
    private static final String OF_KAFKA = "kafka_log_logflushstats_logflushrateandtimems";

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Traffic traffic = new Traffic();

    private void flushed(boolean isAwaited, long ms) {
        traffic.flushed(broker.shard(0).partition(TwoLoops.TOPIC, 0), ms * MILLI, isAwaited);
    }

    private Map<LogDir, HistogramSnapshot> recent() {
        return traffic.recentFlushes(broker.world.clock().nowNanos());
    }

    private String metrics() {
        var readings = new Readings();
        traffic.tell(readings);
        return Exposition.text(readings, new Recent(), 0);
    }

    @Test
    void aDirectoryHasTheFlushesThatWritesWaitFor() {
        for (int i = 0; i < 98; i++) flushed(true, 2);
        for (int i = 0; i < 2; i++) flushed(true, 40);

        HistogramSnapshot times = recent().get(TwoLoops.DIR);
        assertEquals(2, times.quantile(0.5) / MILLI, 2 / 8.0);
        assertEquals(40, times.quantile(0.99) / MILLI, 40 / 8.0);
        assertTrue(metrics().contains("moldau_disk_flush_ms_sum{directory=\"/a\"} 276\n"), this::metrics);
        assertTrue(metrics().contains(OF_KAFKA + "_sum 276\n"), this::metrics);
    }

    @Test
    void aFlushInTheBackgroundCountsOnlyInKafkasMetric() {
        flushed(false, 900);

        assertEquals(Map.of(), recent());
        assertFalse(metrics().contains("moldau_disk_flush_ms"), this::metrics);
        assertTrue(metrics().contains(OF_KAFKA + "_sum 900\n"), this::metrics);
    }
}
