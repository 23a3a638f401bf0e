package moldau.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.base.os.FileTree;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serdes;
import moldau.streams.StreamsConfig;
import moldau.streams.Topology;
import moldau.streams.engine.store.CorruptStoreException;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.errors.LogAndContinueProcessingExceptionHandler;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/// A task finds out which of its files it can trust: after corruption, after a kill, and after Kafka Streams.
class TrustedFilesTest {
    private static final int KEYS = 3_000;
    private static final Duration DAY = Duration.ofDays(1);
    private static final TopicPartition CHANGELOG = new TopicPartition("app-logged-changelog", 0);

    @TempDir
    private Path home;

    private static final class Reading extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            count(context().getStateStore("logged"));
        }
    }

    private Bench bench() {
        return new Bench(home.toFile()).with(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
    }

    private static StoreBuilder<?> keyValues(String name) {
        return Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(name), Serdes.String(), Serdes.String());
    }

    private static Topology topology(StoreBuilder<?>... stores) {
        Topology topology = new Topology().addSource("in", "a").addProcessor("read", Reading::new, "in");
        for (StoreBuilder<?> each : stores) topology.addStateStore(each, "read");
        return topology;
    }

    private static Topology both() {
        return topology(keyValues("local").withLoggingDisabled(), keyValues("logged"));
    }

    @SuppressWarnings("unchecked")
    private static KeyValueStore<String, String> store(StreamTask task, String name) {
        return (KeyValueStore<String, String>) task.stateStores().get(name);
    }

    private static int count(KeyValueStore<String, String> store) {
        int count = 0;
        try (KeyValueIterator<String, String> all = store.all()) {
            for (; all.hasNext(); all.next()) count++;
        }
        return count;
    }

    private Path directory(String store) {
        return home.resolve("0_0/rocksdb").resolve(store);
    }

    private void fill() {
        StreamTask task = bench().task(both());
        task.activate(0);
        for (int key = 0; key < KEYS; key++) {
            store(task, "logged").put("k" + key, "value");
            store(task, "local").put("k" + key, "value");
        }
        task.logged(Map.of(CHANGELOG, KEYS - 1L));
        task.close(true);
    }

    private void mustHaveLostOnlyTheLoggedStore() {
        StreamTask task = bench().task(both());
        assertEquals(-1, task.changelogs().getFirst().lastOffset());
        assertEquals(0, count(store(task, "logged")));
        assertEquals(KEYS, count(store(task, "local")));
        task.close(true);
    }

    private interface Damage {
        void to(Path store) throws IOException;
    }

    @Test
    void aStoreThatIsCorruptWhenItIsOpenedIsDeletedAndTheOthersStay() throws IOException {
        for (Damage each : List.<Damage>of(store -> StoreDamage.flipBit(StoreDamage.largest(store, ".sst")),
                store -> Files.write(StoreDamage.largest(store, ".sst"), new byte[10]),
                store -> Files.delete(StoreDamage.largest(store, ".sst")),
                store -> StoreDamage.flipBit(StoreDamage.largest(store, "MANIFEST")),
                store -> Files.delete(StoreDamage.largest(store, "MANIFEST")),
                store -> Files.write(store.resolve("CURRENT"), new byte[16]),
                store -> Files.delete(store.resolve("CURRENT")))) {
            fill();
            each.to(directory("logged"));
            assertTrue(assertThrows(CorruptStoreException.class, () -> bench().task(both())).isRebuildable());
            mustHaveLostOnlyTheLoggedStore();
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void allSegmentsOfAWindowStoreGoWithOneThatIsCorrupt() throws IOException {
        Topology windows = topology(Stores.windowStoreBuilder(
                Stores.persistentWindowStore("logged", DAY, DAY, false), Serdes.String(), Serdes.String()));
        StreamTask task = bench().task(windows);
        task.activate(0);
        for (long time : List.of(0L, DAY.toMillis() * 3 / 4)) {
            ((WindowStore<String, String>) task.stateStores().get("logged")).put("k", "value", time);
        }
        task.logged(Map.of(CHANGELOG, 1L));
        task.close(true);
        Files.delete(home.resolve("0_0/logged/logged.0/CURRENT"));
        assertThrows(CorruptStoreException.class, () -> bench().task(windows));
        StreamTask again = bench().task(windows);
        assertEquals(-1, again.changelogs().getFirst().lastOffset());
        again.close(true);
    }

    @Test
    void noHandlerDropsARecordBecauseItsStoreIsCorrupt() throws IOException {
        fill();
        Bench bench = bench().with(StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                LogAndContinueProcessingExceptionHandler.class);
        StreamTask task = bench.task(both());
        task.activate(0);
        StoreDamage.flipBit(StoreDamage.largest(directory("logged"), ".sst"));
        bench.add(task, "a", "any", 0);
        assertThrows(StreamsException.class, () -> task.process(0));
        assertNotNull(task.corruption());
        task.close(false);
        mustHaveLostOnlyTheLoggedStore();
    }

    @Test
    void aScanOfACorruptStoreWithoutAChangelogFailsAndTheFilesStay() throws IOException {
        fill();
        Path table = StoreDamage.largest(directory("local"), ".sst");
        StoreDamage.flipBit(table);
        StreamTask task = bench().task(both());
        String said = assertThrows(CorruptStoreException.class, () -> count(store(task, "local"))).getMessage();
        assertTrue(said.contains("no changelog"), said);
        assertThrows(CorruptStoreException.class, () -> {
            try (KeyValueIterator<String, String> all = store(task, "local").reverseAll()) {
                while (all.hasNext()) all.next();
            }
        });
        assertNull(task.corruption());
        task.close(true);
        assertTrue(Files.exists(table));
    }

    @Test
    void aNameThatAKilledRestoreLeftDoesNotLeadToALiveTable() throws IOException {
        fill();
        Files.createLink(directory("logged").resolve("filling.sst"), StoreDamage.largest(directory("logged"), ".sst"));
        StreamTask task = bench().task(both());
        task.restore("logged", IntStream.range(KEYS, 2 * KEYS).mapToObj(
                key -> Bench.record(CHANGELOG.topic(), key, ("k" + key).getBytes(UTF_8), new byte[1], 0)).toList());
        task.close(true);
        task = bench().task(both());
        assertEquals(2 * KEYS, count(store(task, "logged")));
        task.close(true);
    }

    /// As Kafka Streams 3 leaves a store: one column family, and neither offsets nor a status in it.
    private void writeAsKafkaStreams3(String store) throws Exception {
        RocksDB.loadLibrary();
        Files.createDirectories(directory(store));
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB db = RocksDB.open(options, directory(store).toString())) {
            db.put("k".getBytes(UTF_8), "value".getBytes(UTF_8));
        }
    }

    /// @return the last offset of the logged store, and the numbers of keys in the logged and in the local one
    private List<Long> takeOver(String checkpoint) throws Exception {
        FileTree.delete(home.resolve("0_0"));
        writeAsKafkaStreams3("logged");
        writeAsKafkaStreams3("local");
        if (checkpoint != null) Files.writeString(home.resolve("0_0/.checkpoint"), checkpoint);
        bench().task(both()).close(false);
        assertFalse(Files.exists(home.resolve("0_0/.checkpoint")));
        StreamTask task = bench().task(both());
        try {
            return List.of(task.changelogs().getFirst().lastOffset(), (long) count(store(task, "logged")),
                    (long) count(store(task, "local")));
        } finally {
            task.close(true);
        }
    }

    @Test
    void theCheckpointOfKafkaStreamsSaysWhatCanBeKept() throws Exception {
        assertEquals(List.of(41L, 1L, 1L), takeOver("0\n1\napp-logged-changelog 0 41\n"));
        assertEquals(List.of(41L, 1L, 1L), takeOver("0\r\n1\r\napp-logged-changelog 0 41\r\n"));
        for (String useless : List.of("0\n1\napp-logged-changelog 0 -4\n", "0\n2\napp-logged-changelog 0 41\n",
                "1\n1\napp-logged-changelog 0 41\n", "")) {
            assertEquals(List.of(-1L, 0L, 1L), takeOver(useless), useless);
        }
        assertEquals(List.of(-1L, 0L, 0L), takeOver(null), "it crashed within a transaction");
    }

    @Test
    void aTaskOfKafkaStreamsWithoutChangelogsHasNoCheckpointAndIsKept() throws Exception {
        writeAsKafkaStreams3("local");
        StreamTask task = bench().task(topology(keyValues("local").withLoggingDisabled()));
        assertEquals("value", store(task, "local").get("k"));
        task.close(true);
    }

    @Test
    void aCheckpointSaysNothingAboutAStoreThatIsGoneOrKnowsItsOwnOffset() throws Exception {
        Path checkpoint = Files.createDirectories(home.resolve("0_0")).resolve(".checkpoint");
        for (long wanted : List.of(-1L, KEYS - 1L)) {
            Files.writeString(checkpoint, "0\n1\napp-logged-changelog 0 41\n");
            assertEquals(Map.of(CHANGELOG, wanted < 0 ? 41 : wanted), DiskOffsets.of(checkpoint.getParent().toFile()));
            StreamTask task = bench().task(both());
            assertEquals(wanted, task.changelogs().getFirst().lastOffset());
            task.close(true);
            fill();
        }
    }
}
