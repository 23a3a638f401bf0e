package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import moldau.client.common.IsolationLevel;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.StreamsBuilder;
import moldau.streams.engine.store.CommittedReads;
import moldau.streams.engine.store.StorePosition;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.kstream.KGroupedStream;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.processor.StateStore;
import moldau.streams.query.FailureReason;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.Position;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;
import moldau.streams.query.RangeQuery;
import moldau.streams.query.VersionedKeyQuery;
import moldau.streams.query.WindowKeyQuery;
import moldau.streams.query.WindowRangeQuery;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.VersionedRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A query's position belongs to its result. Each record's value is its offset here, so the two must be equal.
class QueryPositionsTest {
    private static final String STORE = "rows";
    private static final Duration DAY = Duration.ofDays(1);
    private static final int BATCHES = 100;
    private static final int BATCH_SIZE = 100;

    private final StreamsBuilder builder = new StreamsBuilder();
    private Bench bench;
    private StreamTask task;
    private Query<?> query = KeyQuery.withKey("k");
    private IsolationLevel isolation = IsolationLevel.READ_UNCOMMITTED;

    enum Kind { DISK, MEMORY, LRU, VERSIONED, DISK_WINDOWS, MEMORY_WINDOWS, DISK_SESSIONS, MEMORY_SESSIONS }

    @BeforeEach
    void begin(@TempDir File directory) {
        bench = new Bench(directory);
    }

    @AfterEach
    void close() {
        if (task != null) task.close(false);
        task = null;
    }

    @ParameterizedTest
    @CsvSource({"DISK, true, READ_UNCOMMITTED", "DISK, false, READ_UNCOMMITTED", "DISK, true, READ_COMMITTED",
        "MEMORY, true, READ_UNCOMMITTED", "MEMORY, false, READ_UNCOMMITTED", "LRU, false, READ_UNCOMMITTED",
        "VERSIONED, false, READ_UNCOMMITTED", "VERSIONED, false, READ_COMMITTED"})
    void aKeyHasItsPositionWhileTheTaskWrites(Kind kind, boolean isCached, IsolationLevel level) {
        isolation = level;
        open(kind, isCached).activate(0);

        queryDuring(first -> {
            for (int i = 0; i < BATCH_SIZE; i++) process(first + i);
            commit();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK", "MEMORY", "LRU", "VERSIONED"})
    void aKeyHasItsPositionWhileAStandbyRestores(Kind kind) {
        bench.with("__iq.consistency.offset.vector.enabled__", true);
        open(kind, true);

        queryDuring(first -> {
            List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
            for (int i = 0; i < BATCH_SIZE; i++) records.add(logged(first + i));
            task.restore(STORE, records);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aChangeInTheCacheHasReachedItsBound(Kind kind) {
        open(kind, true).activate(0);
        process(0);
        process(1);

        assertAt(1, ask(PositionBound.at(position(1))));
        assertNotReached(2);
    }

    @Test
    void aQueryThatSkipsTheCacheDoesNotGetItsPosition() {
        open(Kind.DISK, true).activate(0);
        query = KeyQuery.withKey("k").skipCache();
        process(0);
        commit();
        process(1);

        assertAt(0, ask(PositionBound.unbounded()));
        assertNotReached(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK", "VERSIONED", "DISK_WINDOWS", "DISK_SESSIONS"})
    void aCommittedReadReachesItsBoundOnlyWithTheFirstCommit(Kind kind) {
        isolation = IsolationLevel.READ_COMMITTED;
        open(kind, false).activate(0);
        process(0);
        assertNull(valueOf(ask(PositionBound.unbounded()).getResult()));
        assertNotReached(0);

        commit();
        assertAt(0, ask(PositionBound.at(position(0))));
    }

    @Test
    void aRecordThatIsPartlyAppliedHasNotReachedItsBound() {
        var between = new ArrayList<QueryResult<?>>();
        builder.<String, String>stream("in").flatMapValues(value -> List.of("-1", value)).peek((_, value) -> {
            if (!value.equals("1")) return;
            for (long each : List.of(0L, 1L)) between.add(ask(PositionBound.at(position(each))));
        }).toTable(Materialized.as(STORE));
        task = bench.task(builder.build());
        task.activate(0);
        process(0);
        process(1);

        assertTrue(between.getFirst().isSuccess());
        assertEquals(FailureReason.NOT_UP_TO_BOUND, between.getLast().getFailureReason());
        assertAt(1, ask(PositionBound.at(position(1))));
    }

    @Test
    void aRecordThatWaitsInAnEarlierCacheHasNotReachedItsBound() {
        var input = builder.<String, String>stream("in");
        input.filter((key, _) -> key.equals("k")).toTable(Materialized.as("earlier")).toStream()
                .merge(input.filterNot((key, _) -> key.equals("k"))).toTable(Materialized.as(STORE));
        task = bench.task(builder.build());
        task.activate(0);
        process(0);
        bench.add(task, "in", "overtakes", "1", 0);
        task.process(0);

        assertNotReached(0);
        assertNotReached(1);
        assertAt(0, task.stateStores().get("earlier")
                .query(query, PositionBound.at(position(0)), new QueryConfig(false)));
        assertTrue(task.isFlushAwaited());
        commit();
        assertEquals(0, valueOf(ask(PositionBound.at(position(1))).getResult()));
        assertFalse(task.isFlushAwaited());
    }

    @Test
    void aTableDoesNotWaitForTheCacheOfOneThatIsJoinedWithIt() {
        var grouped = builder.<String, String>stream("in").groupByKey();
        grouped.count().join(grouped.reduce((_, last) -> last, Materialized.as(STORE)), (_, last) -> last);
        task = bench.task(builder.build());
        task.activate(0);
        process(0);

        assertAt(0, ask(PositionBound.at(position(0))));
    }

    @Test
    void theTaskGoesOnWhileAQueryDeserializes() {
        var pause = new AtomicReference<Runnable>(() -> {});
        Serde<String> slow = Serdes.serdeFrom(Serdes.String().serializer(), (_, bytes) -> {
            pause.getAndSet(() -> {}).run();
            return new String(bytes);
        });
        builder.table("in", Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(STORE).withValueSerde(slow));
        task = bench.task(builder.build());
        task.activate(0);
        process(0);
        pause.set(() -> inAnotherThread(() -> process(1)).join());

        assertAt(0, ask(PositionBound.unbounded()));
        assertAt(1, ask(PositionBound.unbounded()));
    }

    @Test
    void aGlobalStoreIsBoundByAllPartitionsOfItsOwnTopic() {
        builder.globalTable("in", Materialized.as(STORE));
        builder.globalTable("other", Materialized.as("others"));
        task = bench.globalTask(builder.build());
        task.restore(STORE, List.of(Bench.record("in", 0, "k".getBytes(), "0".getBytes(), 0)));

        assertAt(0, ask(PositionBound.at(position(0).withComponent("other", 0, 5))));
        assertNotReached(1);
        assertEquals(FailureReason.NOT_UP_TO_BOUND,
                ask(PositionBound.at(position(0).withComponent("in", 1, 0))).getFailureReason());
    }

    @Test
    void changesThatCancelOutInTheCacheMoveTheCommittedPosition() {
        builder.<String, String>stream("in").mapValues(value -> value.equals("0") ? value : null)
                .toTable(Materialized.as(STORE)).toStream().to("out");
        isolation = IsolationLevel.READ_COMMITTED;
        task = bench.task(builder.build());
        task.activate(0);
        process(0);
        process(1);
        commit();

        assertEquals(List.of(), bench.logged);
        assertNull(ask(PositionBound.at(position(1))).getResult());
    }

    @ParameterizedTest
    @EnumSource
    void aClosedStoreIsNotTakenForAnEmptyOne(Kind kind) {
        StateStore store = open(kind, false).stateStores().get(STORE);
        task.activate(0);
        process(0);
        close();

        assertTrue(store.query(query, PositionBound.at(position(0)), new QueryConfig(false)).isFailure());
    }

    @Test
    void anIteratorDoesNotEndQuietlyWhenItsStoreCloses() {
        open(Kind.MEMORY, false).activate(0);
        process(0);
        try (var entries = ask(RangeQuery.withNoBounds(), PositionBound.unbounded()).getResult()) {
            close();

            assertThrows(InvalidStateStoreException.class, () -> entries.forEachRemaining(_ -> {}));
        }
    }

    @Test
    void aCacheThatIsDroppedDuringAQueryGivesNoOlderValue() {
        var pause = new AtomicReference<Runnable>(() -> {});
        Serde<String> slow = Serdes.serdeFrom((_, key) -> {
            pause.getAndSet(() -> {}).run();
            return key.getBytes();
        }, Serdes.String().deserializer());
        builder.table("in", Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(STORE).withKeySerde(slow));
        task = bench.task(builder.build());
        task.activate(0);
        process(0);
        commit();
        process(1);
        pause.set(task.stores::forget);

        assertEquals(FailureReason.NOT_PRESENT, ask(PositionBound.at(position(1))).getFailureReason());
    }

    private StreamTask open(Kind kind, boolean isCached) {
        KGroupedStream<String, String> input = builder.<String, String>stream("in").groupByKey();
        switch (kind) {
            case DISK_WINDOWS, MEMORY_WINDOWS -> {
                query = WindowKeyQuery.withKeyAndWindowStartRange("k", Instant.EPOCH, Instant.EPOCH);
                input.windowedBy(TimeWindows.ofSizeWithNoGrace(DAY)).reduce((_, last) -> last, store(kind, isCached));
            }
            case DISK_SESSIONS, MEMORY_SESSIONS -> {
                query = WindowRangeQuery.withKey("k");
                input.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(DAY))
                        .reduce((_, last) -> last, store(kind, isCached));
            }
            case VERSIONED -> {
                query = VersionedKeyQuery.withKey("k");
                input.reduce((_, last) -> last, Materialized.as(Stores.persistentVersionedKeyValueStore(STORE, DAY)));
            }
            case LRU -> input.reduce((_, last) -> last, cached(Materialized.as(Stores.lruMap(STORE, 1)), isCached));
            default -> input.reduce((_, last) -> last, store(kind, isCached));
        }
        task = bench.task(builder.build());
        return task;
    }

    private static <S extends StateStore> Materialized<String, String, S> store(Kind kind, boolean isCached) {
        var type = kind.name().startsWith("DISK") ? Materialized.StoreType.ROCKS_DB : Materialized.StoreType.IN_MEMORY;
        return cached(Materialized.<String, String, S>as(STORE).withStoreType(type), isCached);
    }

    private static <S extends StateStore> Materialized<String, String, S> cached(
            Materialized<String, String, S> store, boolean isCached) {
        return isCached ? store.withCachingEnabled() : store.withCachingDisabled();
    }

    /// @param batch applies the records from this offset on, in the task's thread
    private void queryDuring(IntConsumer batch) {
        int last = BATCHES * BATCH_SIZE - 1;
        batch.accept(0);
        var written = new CompletableFuture<Void>();
        var queries = inAnotherThread(() -> {
            while (!written.isDone()) {
                QueryResult<?> result = ask(PositionBound.unbounded());
                assertAt(valueOf(result.getResult()), result);
            }
        });
        try {
            for (int first = BATCH_SIZE; first < last; first += BATCH_SIZE) batch.accept(first);
        } finally {
            written.complete(null);
        }
        queries.join();
        assertAt(last, ask(PositionBound.at(position(last))));
    }

    private static CompletableFuture<Void> inAnotherThread(Runnable work) {
        return CompletableFuture.runAsync(work, Thread.ofPlatform().daemon()::start).orTimeout(2, TimeUnit.MINUTES);
    }

    private void process(long offset) {
        bench.add(task, "in", String.valueOf(offset), 0);
        task.process(0);
    }

    private void commit() {
        task.prepareCommit();
        task.logged(Map.of());
    }

    private static ConsumerRecord<byte[], byte[]> logged(long offset) {
        var record = Bench.record("app-rows-changelog", offset, "k".getBytes(), String.valueOf(offset).getBytes(), 0);
        var position = new StorePosition();
        position.note("in", 0, offset);
        position.stamp(null).forEach(record.headers()::add);
        return record;
    }

    private QueryResult<?> ask(PositionBound bound) {
        return ask(query, bound);
    }

    private <R> QueryResult<R> ask(Query<R> asked, PositionBound bound) {
        StateStore store = task.stateStores().get(STORE);
        return CommittedReads.query(isolation, () -> store.query(asked, bound, new QueryConfig(false)));
    }

    private void assertNotReached(long offset) {
        assertEquals(FailureReason.NOT_UP_TO_BOUND, ask(PositionBound.at(position(offset))).getFailureReason());
    }

    private static void assertAt(long offset, QueryResult<?> result) {
        assertEquals(position(offset), result.getPosition());
        assertEquals(offset, valueOf(result.getResult()));
    }

    private static Position position(long offset) {
        return Position.emptyPosition().withComponent("in", 0, offset);
    }

    private static Long valueOf(Object result) {
        return switch (result) {
            case null -> null;
            case VersionedRecord<?> version -> valueOf(version.value());
            case ValueAndTimestamp<?> stamped -> valueOf(stamped.value());
            case KeyValueIterator<?, ?> entries -> {
                try (entries) {
                    yield entries.hasNext() ? valueOf(entries.next().value) : null;
                }
            }
            default -> Long.valueOf((String) result);
        };
    }
}
