package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.File;
import java.time.Duration;
import java.util.Map;
import moldau.client.common.serialization.Serdes;
import moldau.streams.Topology;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.ForeachProcessor;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.state.BuiltInDslStoreSuppliers;
import moldau.streams.state.DslSessionParams;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.VersionedRecord;
import moldau.streams.state.WindowStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A new release of an application finds stores whose segments were made for other settings.
class ChangedRetentionTest {
    private static final long MINUTE = 60_000;
    private static final long NOON = Duration.ofDays(20_000).plusHours(12).toMillis();

    @TempDir
    private File directory;
    private Bench bench;
    private StreamTask task;
    /// How many records of the changelog the last start has read.
    private int replayed;

    @BeforeEach
    void begin() {
        bench = new Bench(directory);
    }

    @AfterEach
    void stop() {
        if (task == null) return;
        task.logged(bench.logged.isEmpty() ? Map.of()
                : Map.of(task.changelogs().getFirst().changelog(), bench.logged.getLast().offset()));
        task.close(true);
        task = null;
    }

    @SuppressWarnings("unchecked")
    private <S> S deploy(StoreBuilder<?> store) {
        stop();
        task = bench.task(new Topology().addSource("in", "in")
                .addProcessor("idle", () -> new ForeachProcessor<>((_, _) -> { }), "in").addStateStore(store, "idle"));
        for (StreamTask.ChangelogState each : task.changelogs()) {
            var rest = bench.logged.subList((int) each.lastOffset() + 1, bench.logged.size());
            replayed = rest.size();
            task.restore("s", rest);
        }
        task.activate(0);
        return (S) task.stateStores().get("s");
    }

    private static StoreBuilder<?> windows(int retentionMinutes) {
        return Stores.windowStoreBuilder(
                Stores.persistentWindowStore("s", Duration.ofMinutes(retentionMinutes), Duration.ofMinutes(1), false),
                Serdes.String(), Serdes.String());
    }

    @ParameterizedTest
    @CsvSource({"120, 60", "60, 120", "60, 70"})
    void windowsAreFoundUnderAnotherRetention(int before, int after) {
        WindowStore<String, String> store = deploy(windows(before));
        for (int minute = 5; minute < 60; minute += 10) store.put("k", "v" + minute, NOON + minute * MINUTE);

        store = deploy(windows(after));
        for (int minute = 5; minute < 60; minute += 10) {
            assertEquals("v" + minute, store.fetch("k", NOON + minute * MINUTE));
        }

        deploy(windows(after));
        assertEquals(0, replayed);
    }

    @Test
    void aStoreWithoutAChangelogKeepsItsFiles() {
        WindowStore<String, String> store = deploy(windows(60).withLoggingDisabled());
        store.put("k", "first", NOON + 5 * MINUTE);
        store.put("k", "second", NOON + 35 * MINUTE);

        store = deploy(windows(120).withLoggingDisabled());
        assertEquals("first", store.fetch("k", NOON + 5 * MINUTE));

        store = deploy(windows(60).withLoggingDisabled());
        assertEquals("second", store.fetch("k", NOON + 35 * MINUTE));
    }

    private static StoreBuilder<?> sessions(EmitStrategy strategy) {
        DslSessionParams asked = new DslSessionParams("s", Duration.ofHours(1), strategy);
        return Stores.sessionStoreBuilder(
                BuiltInDslStoreSuppliers.ROCKS_DB.sessionStore(asked), Serdes.String(), Serdes.String());
    }

    @Test
    void sessionsAreFoundUnderAnotherEmitStrategy() {
        SessionStore<String, String> store = deploy(sessions(EmitStrategy.onWindowUpdate()));
        store.put(new Windowed<>("k", new SessionWindow(NOON, NOON + MINUTE)), "open");

        store = deploy(sessions(EmitStrategy.onWindowClose()));

        assertEquals("open", store.fetchSession("k", NOON, NOON + MINUTE));
    }

    private static StoreBuilder<?> versions(int historyHours) {
        return Stores.versionedKeyValueStoreBuilder(
                Stores.persistentVersionedKeyValueStore("s", Duration.ofHours(historyHours)),
                Serdes.String(), Serdes.String());
    }

    @ParameterizedTest
    @CsvSource({"1, 48", "48, 1"})
    void versionsAreFoundUnderAnotherHistoryRetention(int before, int after) {
        VersionedKeyValueStore<String, String> store = deploy(versions(before));
        for (int minute = 0; minute < 2; minute++) store.put("k", "v" + minute, NOON + minute * MINUTE);

        store = deploy(versions(after));
        for (int minute = 2; minute < 4; minute++) store.put("k", "v" + minute, NOON + minute * MINUTE);
        for (int minute = 0; minute < 4; minute++) {
            VersionedRecord<String> found = store.get("k", NOON + minute * MINUTE + 1);
            assertNotNull(found, "in minute " + minute);
            assertEquals("v" + minute, found.value());
        }

        deploy(versions(after));
        assertEquals(0, replayed);
    }
}
