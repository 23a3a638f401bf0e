package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.Topology;
import moldau.streams.kstream.ForeachProcessor;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import moldau.streams.state.VersionedBytesStore;
import moldau.streams.state.VersionedBytesStoreSupplier;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.VersionedRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A versioned store that gets random versions out of order answers as a plain map of them does, also after it has been
/// opened again or restored from a compacted changelog. See [Seeds].
class RestoredVersionsTest {
    private static final long HISTORY_MS = 20;
    private static final int WRITES = 120;
    private static final int KEYS = 8;

    @TempDir
    private File directory;
    /// The values of each key by time, with null for a tombstone.
    private final Map<String, TreeMap<Long, String>> model = new HashMap<>();
    private long streamTime;

    @ParameterizedTest
    @ValueSource(strings = {"built-in", "custom"})
    void aRestoredStoreHasTheVersionsOfTheLostOne(String kind) {
        Seeds.tryEach(6, kind, random -> {
            model.clear();
            streamTime = 100;
            try (var mortal = new MortalTask(directory, topology(kind.equals("custom")), Map.of())) {
                write(mortal.store("s"), "k0", "first", streamTime);
                for (int i = 0; i < WRITES; i++) {
                    long timeMs = streamTime + (random.nextBoolean() ? random.nextInt(5) : -random.nextInt(30));
                    String value = random.nextInt(4) == 0 ? null : "v" + i;
                    write(mortal.store("s"), "k" + random.nextInt(KEYS), value, timeMs);
                    if (random.nextInt(40) == 0) restart(mortal, random);
                }

                mortal.commit();
                mortal.compact(Long.MAX_VALUE);
                mortal.crash(true);

                assertNewestAreEqual(mortal.store("s"));
            }
        });
    }

    private void write(VersionedKeyValueStore<String, String> store, String key, String value, long timeMs) {
        boolean isTooLate = timeMs < streamTime - HISTORY_MS;
        if (value == null) {
            assertEquals(isTooLate ? null : expected(key, timeMs), store.delete(key, timeMs));
        } else {
            assertEquals(isTooLate, store.put(key, value, timeMs) == VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT);
        }
        if (!isTooLate) model.computeIfAbsent(key, _ -> new TreeMap<>()).put(timeMs, value);
        streamTime = Math.max(streamTime, timeMs);
    }

    /// Compaction stops at the first record of the history, as `min.compaction.lag.ms` makes it.
    private void restart(MortalTask mortal, Random random) {
        mortal.commit();
        mortal.compact(mortal.changelog().stream().filter(each -> each.timestamp() >= streamTime - HISTORY_MS)
                .findFirst().orElseThrow().offset());
        mortal.crash(random.nextBoolean());
        VersionedKeyValueStore<String, String> store = mortal.store("s");
        assertNewestAreEqual(store);
        for (String key : model.keySet()) {
            for (long timeMs = streamTime - HISTORY_MS; timeMs <= streamTime; timeMs++) {
                assertEquals(expected(key, timeMs), store.get(key, timeMs), key + " at " + timeMs);
            }
        }
    }

    private void assertNewestAreEqual(VersionedKeyValueStore<String, String> store) {
        for (int i = 0; i < KEYS; i++) assertEquals(expected("k" + i, Long.MAX_VALUE), store.get("k" + i), "k" + i);
    }

    private VersionedRecord<String> expected(String key, long timeMs) {
        Map.Entry<Long, String> valid = model.getOrDefault(key, new TreeMap<>()).floorEntry(timeMs);
        return valid == null || valid.getValue() == null
                ? null : new VersionedRecord<>(valid.getValue(), valid.getKey());
    }

    private static Topology topology(boolean isCustom) {
        var supplier =
                Stores.persistentVersionedKeyValueStore("s", Duration.ofMillis(HISTORY_MS), Duration.ofMillis(7));
        return new Topology().addSource("in", "in")
                .addProcessor("idle", () -> new ForeachProcessor<>((_, _) -> { }), "in")
                .addStateStore(Stores.versionedKeyValueStoreBuilder(
                        isCustom ? new Custom(supplier) : supplier, Serdes.String(), Serdes.String()), "idle");
    }

    /// Supplies the built-in store behind the public interface, which is all that a program's own store offers.
    private record Custom(VersionedBytesStoreSupplier inner) implements VersionedBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            Object store = inner.get();
            return (VersionedBytesStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {VersionedBytesStore.class}, (_, method, given) -> method.invoke(store, given));
        }

        @Override
        public long historyRetentionMs() {
            return inner.historyRetentionMs();
        }

        @Override
        public String name() {
            return inner.name();
        }

        @Override
        public String metricsScope() {
            return "custom";
        }
    }
}
