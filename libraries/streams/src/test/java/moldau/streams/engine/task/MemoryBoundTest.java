package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.common.serialization.Serdes;
import moldau.streams.StreamsBuilder;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.store.InstanceMemory;
import moldau.streams.engine.store.ThreadMemory;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Suppressed;
import moldau.streams.kstream.Suppressed.BufferConfig;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What `moldau.state.memory.max.bytes` covers stays within its share, as the metrics tell.
class MemoryBoundTest {
    private static final String BOUND = StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key();
    private static final long BOUND_BYTES = 16 << 20;
    private static final long CACHES_BYTES = BOUND_BYTES / 16 * 3;

    @TempDir
    File directory;
    private final InstanceMetrics metrics = InstanceMetrics.unreported(Map.of());
    private final InstanceMemory instance = instance();
    private final ThreadMemory thread = new ThreadMemory(() -> 0);
    private Bench bench;
    private StreamTask task;

    private static InstanceMemory instance() {
        return new InstanceMemory(new StreamsConfig(Map.of(StreamsConfig.APPLICATION_ID_CONFIG, "app",
                StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "nobody:1", BOUND, BOUND_BYTES)));
    }

    private void start(StreamsBuilder builder) {
        instance.show(metrics, "client");
        instance.share(List.of(thread));
        bench = new Bench(directory).with(BOUND, BOUND_BYTES);
        task = bench.task(builder.build(), thread.cache());
        task.activate(0);
    }

    @AfterEach
    void close() {
        if (task != null) task.close(false);
        instance.share(List.of());
        assertEquals(0, thread.cache().bytes() + thread.cache().suppressedBytes());
    }

    private double metric(String name) {
        return (double) metrics.metrics().values().stream().filter(each -> each.metricName().name().equals(name))
                .findFirst().orElseThrow().metricValue();
    }

    private void feed(String value) {
        bench.add(task, "in", value, 0);
        assertTrue(task.process(0));
    }

    @Test
    void idleDatabasesGiveTheirMemtablesUpForBusyOnes() {
        StreamsBuilder builder = new StreamsBuilder();
        var values = builder.<String, String>stream("in");
        for (int i = 0; i < 6; i++) {
            builder.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("s" + i),
                    Serdes.String(), Serdes.String()).withLoggingDisabled());
        }
        values.process(() -> new ContextualProcessor<String, String, Void, Void>() {
            @Override
            public void process(Record<String, String> record) {
                String store = "s" + record.value().charAt(0);
                context().<KeyValueStore<String, String>>getStateStore(store)
                        .put(record.value(), "x".repeat(10_000));
            }
        }, "s0", "s1", "s2", "s3", "s4", "s5");
        start(builder);

        double most = 0;
        // Each is written to once, and less than would fill a memtable.
        for (int i = 0; i < 6 * 44; i++) {
            feed(i / 44 + "-" + i);
            if (i % 4 == 3) task.logged(Map.of());
            most = Math.max(most, metric("memtable-bytes"));
        }

        assertTrue(most > BOUND_BYTES / 16 && most <= BOUND_BYTES / 8, most + " bytes");
        assertEquals(BOUND_BYTES, metric("max-bytes"));
    }

    private void suppress(BufferConfig<?> buffer) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.<String, String>as(Stores.inMemoryKeyValueStore("rows")).withCachingDisabled())
                .suppress(Suppressed.untilTimeLimit(Duration.ofDays(1), buffer)).toStream().to("out");
        start(builder);
        for (int i = 0; i < 2_000; i++) {
            bench.add(task, "in", "k" + i, " ".repeat(1_000), 0);
            assertTrue(task.process(0));
        }
    }

    @Test
    void aBufferThatMayEmitEarlyDoesSoAtTheBound() {
        suppress(BufferConfig.maxRecords(1_000_000));

        assertTrue(metric("suppression-bytes") <= CACHES_BYTES && metric("suppression-bytes") > CACHES_BYTES * 0.9);
        assertTrue(bench.sent.size() > 500, bench.sent.size() + " results");
    }

    @Test
    void aBufferThatMustNotEmitEarlyKeepsItsWord() {
        suppress(BufferConfig.unbounded());

        assertTrue(metric("suppression-bytes") > CACHES_BYTES);
        assertEquals(List.of(), bench.sent);
    }

    @Test
    void instancesOfAProcessShareTheBound() {
        InstanceMemory other = instance();
        instance.share(List.of(thread));
        long alone = thread.uncommittedBytesMax();

        other.share(List.of(new ThreadMemory(() -> 0), new ThreadMemory(() -> 0), new ThreadMemory(() -> 0)));
        long beside = thread.uncommittedBytesMax();
        other.share(List.of());

        assertEquals(List.of(BOUND_BYTES / 8, BOUND_BYTES / 32, BOUND_BYTES / 8),
                List.of(alone, beside, thread.uncommittedBytesMax()));
    }
}
