package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.client.common.serialization.Serdes;
import moldau.streams.StreamsBuilder;
import moldau.streams.Topology;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.ForeachProcessor;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The window stores of joins and sliding windows, on disk.
class WindowedStateTest {
    private static final long NOON = Duration.ofDays(20_000).plusHours(12).toMillis();

    @TempDir
    private File directory;
    private StreamTask task;

    @AfterEach
    void close() {
        task.close(true);
    }

    /// A segment is ahead of its store's offset in a snapshot, and after a crash in the middle of a commit.
    @Test
    @SuppressWarnings("unchecked")
    void aJoinRecordThatIsRestoredAgainIsStoredOnce() {
        Duration hour = Duration.ofHours(1);
        Bench bench = new Bench(directory);
        task = bench.task(new Topology().addSource("in", "in")
                .addProcessor("idle", () -> new ForeachProcessor<>((_, _) -> { }), "in")
                .addStateStore(Stores.windowStoreBuilder(Stores.persistentWindowStore("s", hour, hour, true),
                        Serdes.String(), Serdes.String()), "idle"));
        task.activate(0);
        var store = (WindowStore<String, String>) task.stateStores().get("s");
        store.put("k", "first", NOON);
        store.put("k", "too late", 0);
        store.put("k", "second", NOON + 1);
        store.put("k", null, NOON + 2);
        store.put("k", "third", NOON + 3);
        task.logged(Map.of());
        task.rest();

        task.restore("s", bench.logged);

        List<String> seen = new ArrayList<>();
        try (WindowStoreIterator<String> records = store.fetch("k", 0, Long.MAX_VALUE)) {
            records.forEachRemaining(each -> seen.add(each.value));
        }
        assertEquals(List.of("first", "second", "third"), seen);
    }

    /// What a record allocates shows how many entries it reads, however busy the machine is.
    @ParameterizedTest
    @CsvSource({"false, 0", "false, 10000000", "true, 0"})
    void aSlidingWindowReadsOnlyTheWindowsOfItsKey(boolean whenClosed, long cacheBytes) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").groupByKey().windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)))
                .emitStrategy(whenClosed ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate()).count();
        Bench bench = new Bench(directory).with("statestore.cache.max.bytes", cacheBytes);
        task = bench.task(builder.build());
        task.activate(0);
        int keys = 2_000;
        for (int key = 0; key < keys; key++) process(bench, "z" + key);

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int key = 0; key < 100; key++) process(bench, "a" + key);
        long bytesPerRecord = (threads.getCurrentThreadAllocatedBytes() - before) / 100;

        assertTrue(bytesPerRecord < keys * 16, bytesPerRecord + " bytes for each record");
    }

    private void process(Bench bench, String key) {
        bench.add(task, "in", key, "v", NOON);
        assertTrue(task.process(0));
    }
}
