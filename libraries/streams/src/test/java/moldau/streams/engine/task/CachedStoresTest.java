package moldau.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static moldau.client.common.IsolationLevel.READ_COMMITTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.StreamsBuilder;
import moldau.streams.StreamsConfig;
import moldau.streams.Topology;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.store.CommittedReads;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cache changes no answer of a store, whatever it has had to give up.
class CachedStoresTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration LONG = Duration.ofDays(1);
    private static final int STEPS = 6_000;
    /// Twenty minutes, so that the steps fill two segments on disk and nothing expires.
    private static final long TICK_MS = 1_200_000;

    @TempDir
    File directory;
    private StreamTask task;

    private static final class Idle implements Processor<Object, Object, Void, Void> {
        @Override
        public void process(Record<Object, Object> record) {}
    }

    private static Topology stores() {
        Topology topology = new Topology().addSource("in", "in")
                .addProcessor("user", Idle::new, "in");
        List<StoreBuilder<?>> cached = List.of(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("values"), TEXT, TEXT),
                Stores.windowStoreBuilder(Stores.persistentWindowStore("windows", LONG, LONG, false), TEXT, TEXT),
                Stores.sessionStoreBuilder(Stores.persistentSessionStore("sessions", LONG), TEXT, TEXT));
        List<StoreBuilder<?>> models = List.of(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("values-model"), TEXT, TEXT),
                Stores.windowStoreBuilder(Stores.inMemoryWindowStore("windows-model", LONG, LONG, false), TEXT, TEXT),
                Stores.sessionStoreBuilder(Stores.inMemorySessionStore("sessions-model", LONG), TEXT, TEXT));
        cached.forEach(each -> topology.addStateStore(each.withCachingEnabled().withLoggingDisabled(), "user"));
        models.forEach(each -> topology.addStateStore(each.withLoggingDisabled(), "user"));
        return topology;
    }

    @Test
    @SuppressWarnings("unchecked")
    void aWalkSeesEveryRowWhileItsChangesPushOthersOutOfTheCache() {
        task = new Bench(directory).task(stores(), new Cache(60_000));
        task.activate(0);
        KeyValueStore<String, String> rows = (KeyValueStore<String, String>) task.stateStores().get("values");
        for (int walk = 0; walk < 4; walk++) {
            TreeMap<String, String> wanted = new TreeMap<>();
            Random random = new Random(walk);
            for (int i = 0; i < 3_000; i++) {
                String key = "k" + random.nextInt(2_000);
                String value = random.nextInt(5) == 0 ? null : walk + "-" + i;
                rows.put(key, value);
                wanted.compute(key, (_, _) -> value);
            }
            boolean deletes = walk < 3;
            Map<String, String> seen = new TreeMap<>();
            try (KeyValueIterator<String, String> all =
                    walk == 1 ? rows.reverseAll() : walk == 2 ? rows.prefixScan("k", TEXT.serializer()) : rows.all()) {
                all.forEachRemaining(row -> {
                    seen.put(row.key, row.value);
                    rows.put(row.key, deletes ? null : "seen");
                });
            }
            assertEquals(wanted, seen, "walk " + walk);
        }
        task.close(false);
    }

    @SuppressWarnings("unchecked")
    private <S> void ask(String store, Function<S, Object> question) {
        assertEquals(question.apply((S) task.stateStores().get(store + "-model")),
                question.apply((S) task.stateStores().get(store)), store);
    }

    private <S> void change(String store, Consumer<S> change) {
        this.<S>ask(store, each -> {
            change.accept(each);
            return null;
        });
    }

    /// Sessions in memory and on disk have different orders.
    private static List<String> all(KeyValueIterator<?, String> entries) {
        List<String> all = new ArrayList<>();
        try (entries) {
            entries.forEachRemaining(each -> all.add(each.toString()));
        }
        return all.stream().sorted().toList();
    }

    @Test
    void storesAnswerAsWithoutACache() {
        for (int bytesMax : new int[] {0, 3_000, 60_000, 400_000}) {
            Bench bench = new Bench(new File(directory, "of-" + bytesMax))
                    .with(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, bytesMax);
            task = bench.task(stores());
            task.activate(0);
            Random random = new Random(bytesMax);
            for (int step = 0; step < STEPS; step++) {
                step(random, step);
                // A read may bring in the values of one key before there is room for them.
                assertTrue(task.stores.cache().bytes() <= bytesMax + 150_000, task.stores.cache().bytes() + " bytes");
            }
            task.close(false);
            assertEquals(0, task.stores.cache().bytes());
        }
    }

    private void step(Random random, int step) {
        String key = "k" + random.nextInt(60);
        String value = random.nextInt(5) == 0 ? null : step + " ".repeat(
                random.nextInt(100) == 0 ? random.nextInt(50_000) : random.nextInt(200));
        // Mostly of now, as records are.
        int age = random.nextInt(8) == 0 ? random.nextInt(60) : random.nextInt(2);
        long time = TICK_MS * Math.max(0, step / 100 - age);
        long start = Math.max(0, time - random.nextInt(2));
        boolean asksRanges = step > STEPS / 2;
        switch (random.nextInt(10)) {
            case 0, 1 -> this.<KeyValueStore<String, String>>change("values", each -> each.put(key, value));
            case 2 -> this.<KeyValueStore<String, String>>ask("values",
                    each -> asksRanges && step % 9 == 0 ? all(each.range(key, key + "9")) : each.get(key));
            case 3, 4 -> this.<WindowStore<String, String>>change("windows", each -> each.put(key, value, time));
            case 5 -> this.<WindowStore<String, String>>ask("windows", each -> step % 9 == 0
                    ? all(asksRanges ? each.fetch(key, start, time) : each.fetchAll(time, time))
                    : each.fetch(key, time));
            case 6, 7 -> this.<SessionStore<String, String>>change("sessions",
                    each -> each.put(new Windowed<>(key, new SessionWindow(start, time)), value));
            case 8 -> this.<SessionStore<String, String>>ask("sessions", each -> step % 3 == 0
                    ? each.fetchSession(key, start, time) : all(each.findSessions(key, time, time + 9)));
            default -> {
                if (random.nextInt(60) == 0) task.prepareCommit();
                if (random.nextInt(200) == 0) restart();
            }
        }
    }

    private void restart() {
        task.prepareCommit();
        task.checkpoint();
        task.rest();
        task.activate(0);
    }

    /// Counts by key, and notes what it is told of each count that leaves the cache.
    private void counting(int bytesMax, List<String> seen) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").groupByKey().count(Materialized.as(Stores.inMemoryKeyValueStore("counts"))).toStream()
                .process(() -> new ContextualProcessor<Object, Long, Void, Void>() {
                    @Override
                    public void process(Record<Object, Long> count) {
                        var from = context().recordMetadata().orElseThrow();
                        seen.add(count.key() + "=" + count.value() + " of " + from.topic() + "@" + from.offset() + " "
                                + new String(count.headers().lastHeader("h").value(), UTF_8));
                    }
                });
        task = new Bench(directory).with(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, bytesMax)
                .task(builder.build());
        task.activate(0);
    }

    private void feed(long offset, String key) {
        task.add(new TopicPartition("in", 0), List.of(new ConsumerRecord<>("in", 0, offset, offset,
                TimestampType.CREATE_TIME, -1, -1, key.getBytes(UTF_8), new byte[30],
                new RecordHeaders().add("h", ("h" + offset).getBytes(UTF_8)), Optional.empty())));
        assertTrue(task.process(0));
    }

    @Test
    void fewKeysWaitForTheCommitHoweverOftenTheyChangeAndLeaveByTheirLastChange() {
        List<String> seen = new ArrayList<>();
        counting(2_000, seen);

        for (int offset = 0; offset < 3_000; offset++) feed(offset, "k" + offset % 3);
        feed(3_000, "k1");
        assertEquals(List.of(), seen);
        task.prepareCommit();

        assertEquals(List.of("k0=1000 of in@2997 h2997", "k2=1000 of in@2999 h2999", "k1=1001 of in@3000 h3000"), seen);
    }

    @Test
    @SuppressWarnings("unchecked")
    void whatTheTasksThreadReadsAsCommittedIsNotRemembered() {
        task = new Bench(directory).task(stores());
        task.activate(0);
        var values = (KeyValueStore<String, String>) task.stateStores().get("values");
        var sessions = (SessionStore<String, String>) task.stateStores().get("sessions");
        sessions.put(new Windowed<>("k", new SessionWindow(1, 2)), "committed");
        task.prepareCommit();
        task.logged(Map.of());
        assertEquals(1, CommittedReads.call(READ_COMMITTED, () -> all(sessions.findSessions("k", 0, 9))).size());
        values.put("k", "new");
        task.prepareCommit();
        task.stores.forget();

        assertNull(CommittedReads.call(READ_COMMITTED, () -> values.get("k")));

        assertEquals("new", values.get("k"));
        task.close(false);
    }

    @Test
    @SuppressWarnings("unchecked")
    void whatIsReadOnStandbyIsNotRemembered() {
        task = new Bench(directory).task(stores());
        var values = (KeyValueStore<String, String>) task.stateStores().get("values");

        assertNull(values.get("k"));
        assertEquals(0, task.stores.cache().bytes());
        task.activate(0);
        assertNull(values.get("k"));

        assertTrue(task.stores.cache().bytes() > 0);
        task.close(false);
    }
}
