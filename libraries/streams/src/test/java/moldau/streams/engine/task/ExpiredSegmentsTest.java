package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.Topology;
import moldau.streams.kstream.ForeachProcessor;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A window store on disk that keeps one minute, while many minutes pass between two commits.
class ExpiredSegmentsTest {
    private static final long MINUTE = 60_000;

    @TempDir
    private File directory;
    private StreamTask task;
    private WindowStore<String, String> store;

    @BeforeEach
    @SuppressWarnings("unchecked")
    void open() {
        Duration minute = Duration.ofMinutes(1);
        task = new Bench(directory).task(new Topology().addSource("in", "in")
                .addProcessor("idle", () -> new ForeachProcessor<>((_, _) -> { }), "in")
                .addStateStore(Stores.windowStoreBuilder(Stores.persistentWindowStore("s", minute, minute, false),
                        Serdes.String(), Serdes.String()), "idle"));
        task.activate(0);
        store = (WindowStore<String, String>) task.stateStores().get("s");
    }

    @AfterEach
    void close() {
        task.close(true);
    }

    @Test
    void onlySegmentsOfTheLastCommitWaitForTheNext() {
        store.put("k", "committed", 0);
        task.logged(Map.of());

        for (int minute = 1; minute < 12; minute++) {
            store.put("k", "later", minute * MINUTE);
            assertTrue(new File(directory, "0_0/s").list().length <= 3, "in minute " + minute);
        }

        task.rest();
        assertEquals("committed", store.fetch("k", 0));
    }

    @Test
    void aRestoreCreatesNoSegmentThatALaterRecordWouldExpire() {
        assertEquals(0, task.expect("s", logged(300).key()), "a processor's store must read all of its changelog");
        task.restore("s", List.of(logged(1), logged(2)));
        assertFalse(new File(directory, "0_0/s").exists());

        task.restore("s", List.of(logged(3), logged(300)));
        assertEquals(1, new File(directory, "0_0/s").list().length);
        assertEquals("v", store.fetch("k", 300 * MINUTE));
    }

    private static ConsumerRecord<byte[], byte[]> logged(int minute) {
        byte[] key = ByteBuffer.allocate(13).put((byte) 'k').putLong(minute * MINUTE).array();
        return Bench.record("app-s-changelog", minute, key, new byte[] {'v'}, 0);
    }

    @Test
    void anIteratorOutlivesTheSegmentsThatExpireUnderIt() {
        store.put("k", "first", MINUTE - 2);
        store.put("k", "second", MINUTE - 1);
        store.put("k", "in the next segment", MINUTE);
        List<String> seen = new ArrayList<>();

        try (WindowStoreIterator<String> windows = store.fetch("k", 0, 2 * MINUTE)) {
            seen.add(windows.next().value);
            store.put("k", "much later", 100 * MINUTE);
            windows.forEachRemaining(each -> seen.add(each.value));
        }

        assertEquals(List.of("first", "second"), seen);
    }
}
