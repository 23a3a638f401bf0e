package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.NoOffsetForPartitionException;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.LogAndContinueExceptionHandler;
import moldau.streams.errors.LogAndContinueProcessingExceptionHandler;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.kstream.Consumed;
import moldau.trials.streams.FailingProgram.Call;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each call into the application's code throws each kind of exception, on a real node. No result may be lost or
/// repeated, and the application must hear of the failure.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class UserCodeFailuresTest {
    private static final String ONCE = "exactly_once_v2";
    private static final long LARGE_CACHE = 1 << 20;
    private static final Kind TIMEOUT =
            new Kind("timeout", ONCE, LARGE_CACHE, () -> new TimeoutException("a slow registry"));
    private static final List<Kind> OTHER_KINDS = List.of(
            new Kind("unchecked", ONCE, LARGE_CACHE, IllegalStateException::new),
            new Kind("checked", ONCE, LARGE_CACHE, IOException::new),
            new Kind("error", ONCE, LARGE_CACHE, NoClassDefFoundError::new),
            new Kind("wakeup", ONCE, LARGE_CACHE, WakeupException::new),
            new Kind("migrated", ONCE, LARGE_CACHE, () -> new TaskMigratedException("thrown")),
            new Kind("overflow", "at_least_once", LARGE_CACHE, StackOverflowError::new),
            new Kind("offset", "at_least_once", 1,
                    () -> new NoOffsetForPartitionException(new TopicPartition("offset", 0))),
            // It names no task, so only the task's own knowledge of the failure has the record processed again.
            new Kind("corrupted", "at_least_once", 1, () -> new TaskCorruptedException(Set.of())));
    private static final List<Kind> ALL_KINDS = Stream.concat(Stream.of(TIMEOUT), OTHER_KINDS.stream()).toList();

    @TempDir
    static Path home;

    private static Lab lab;

    @BeforeAll
    static void startNode() {
        lab = Lab.ours(home);
    }

    @AfterAll
    static void stopNode() throws Exception {
        lab.close();
    }

    /// A kind of exception, with the settings under which it is thrown.
    private record Kind(String name, String guarantee, long cacheBytes, Supplier<Throwable> thrown) {}

    private interface Trial {
        void run(Kind kind) throws InterruptedException;
    }

    @Test
    void noTimeoutOfTheApplicationIsTakenForOneOfTheCluster() throws InterruptedException {
        failAtEachCall(TIMEOUT);
    }

    @Test
    void everyCallMayThrowEverything() throws Exception {
        tryAtOnce(OTHER_KINDS, this::failAtEachCall);
    }

    @Test
    void hooksOfTheClientsMayThrowEverything() throws Exception {
        tryAtOnce(ALL_KINDS, kind -> {
            Set<Call> calls = EnumSet.range(Call.CLIENT_SUPPLIER, Call.COMMIT_INTERCEPTOR);
            // A transaction carries its own offsets, and a producer is replaced only to abort one.
            calls.remove(kind.guarantee.equals(ONCE) ? Call.COMMIT_INTERCEPTOR : Call.CLIENT_SUPPLIER);
            calls.addAll(Set.of(Call.HANDLER_IN_PRODUCER_CALLBACK, Call.TASK_ASSIGNOR));
            String name = kind.name + "-hooks";
            Properties settings = settings(name, kind);
            FailingHooks.addTo(settings);
            failAt(calls, name, kind, settings);
        });
    }

    @Test
    void aStandbyListenerMayThrowEverything() throws Exception {
        tryAtOnce(ALL_KINDS, kind -> {
            String name = kind.name + "-standby";
            FailingProgram program = new FailingProgram(name);
            Properties settings = settings(name, kind);
            settings.put("num.standby.replicas", "1");
            try (KafkaStreams active = program.instance(settings); KafkaStreams standby = second(program, settings)) {
                active.start();
                add(name, 1);
                failOnce(program, name, Call.STANDBY_START, kind, 2, standby::start);
                failOnce(program, name, Call.STANDBY_BATCH, kind, 3, () -> { });
                Lab.until("standing by again", () -> program.standsBy);
                failOnce(program, name, Call.STANDBY_SUSPENDED, kind, 4, active::close);
            }
            mustHaveResults(name, kind, numbered("key", 4));
        });
    }

    /// No commit is due before the second instance takes one of the two tasks, so the rebalance flushes the caches.
    @Test
    void aCacheFlushInARebalanceMayThrowEverything() throws Exception {
        tryAtOnce(ALL_KINDS, kind -> {
            String name = kind.name + "-rebalance";
            FailingProgram program = new FailingProgram(name);
            Properties settings = settings(name, kind.guarantee, 2);
            settings.putAll(Map.of("commit.interval.ms", "300000", "transaction.timeout.ms", "600000"));
            Throwable thrown = kind.thrown.get();
            try (KafkaStreams first = program.instance(settings); KafkaStreams second = second(program, settings)) {
                first.start();
                Lab.untilRunning(first);
                program.plan(Call.DESERIALIZER_IN_CACHE_FLUSH, thrown, 1);
                lab.write(name, "a=1", "d=1");
                untilProcessed(first, 2);
                assertFalse(program.hasThrown(), "the caches were flushed before the rebalance");
                second.start();
                mustBeReported(program, name, Call.DESERIALIZER_IN_CACHE_FLUSH, thrown);
                Lab.until(name
                        + " has committed both partitions", () -> lab.admin().groupOffsets().committed(name).values()
                        .stream().filter(each -> each.offset() == 1).count() == 2);
            }
            assertEquals(List.of("a=1", "d=1"), results(name, kind, 2).stream().sorted().toList(), name);
        });
    }

    private static KafkaStreams second(FailingProgram program, Properties ofFirst) {
        Properties settings = (Properties) ofFirst.clone();
        settings.put("state.dir", ofFirst.get("state.dir") + "-second");
        return program.instance(settings);
    }

    private static void tryAtOnce(List<Kind> kinds, Trial trial) throws Exception {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Kind> each : threads.invokeAll(kinds.stream().<Callable<Kind>>map(kind -> () -> {
                trial.run(kind);
                return kind;
            }).toList())) {
                each.get();
            }
        }
    }

    private void failAtEachCall(Kind kind) throws InterruptedException {
        failAt(EnumSet.range(Call.SOURCE_DESERIALIZER, Call.STATE_LISTENER), kind.name, kind,
                settings(kind.name, kind));
    }

    private static void failAt(Set<Call> calls, String name, Kind kind, Properties settings)
            throws InterruptedException {
        FailingProgram program = new FailingProgram(name);
        int number = 1;
        try (KafkaStreams streams = program.instance(settings)) {
            streams.start();
            add(name, number);
            lab.write(name + "-own-changelog", "something=to restore");
            for (Call call : calls) failOnce(program, name, call, kind, ++number, () -> { });
        }
        mustHaveResults(name, kind, numbered("key", number));
    }

    /// @param cause leads to the call, unless the record with this number does
    private static void failOnce(FailingProgram program, String name, Call call, Kind kind, int number, Runnable cause)
            throws InterruptedException {
        Throwable thrown = kind.thrown.get();
        program.plan(call, thrown, number);
        cause.run();
        add(name, number);
        mustBeReported(program, name, call, thrown);
    }

    private static void mustBeReported(FailingProgram program, String name, Call call, Throwable thrown)
            throws InterruptedException {
        Lab.until(name + " thrown by " + call, program::hasThrown);
        boolean asksForRestart = thrown instanceof TaskMigratedException || thrown instanceof TaskCorruptedException;
        if (asksForRestart || call.tolerates(thrown)) return;
        Lab.until(name + " in " + call + " reported",
                () -> program.told.stream().anyMatch(each -> isCausedBy(each, thrown)));
    }

    private static List<String> numbered(String key, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(each -> key + "=" + each).toList();
    }

    private static void mustHaveResults(String name, Kind kind, List<String> expected) {
        assertEquals(expected, results(name, kind, expected.size()), name);
    }

    private static List<String> results(String name, Kind kind, int count) {
        return kind.guarantee.equals(ONCE) ? lab.read(name + "-out", count)
                : lab.readAll(name + "-out").stream().distinct().toList();
    }

    private static void untilProcessed(KafkaStreams streams, double count) throws InterruptedException {
        Lab.until("processed", () -> streams.metrics().entrySet().stream().anyMatch(each ->
                each.getKey().group().equals("stream-thread-metrics") && each.getKey().name().equals("process-total")
                        && each.getValue().metricValue().equals(count)));
    }

    private static Properties settings(String name, Kind kind) {
        Properties settings = settings(name, kind.guarantee, 1);
        settings.put("statestore.cache.max.bytes", kind.cacheBytes);
        settings.put("commit.interval.ms", "10");
        return settings;
    }

    private static Properties settings(String name, String guarantee, int partitions) {
        lab.create(name, partitions);
        lab.admin().topics().create(new TopicSpec(name + "-out", 1, (short) 1,
                Map.of("retention.ms", "-1", "max.message.bytes", "" + FailingProgram.TOO_LARGE_BYTES)), false);
        Properties settings = lab.settings(name, name);
        settings.put("processing.guarantee", guarantee);
        settings.put("retry.backoff.ms", "10");
        settings.put("fetch.max.wait.ms", "20");
        return settings;
    }

    /// Writes the record with that number, and waits until it is committed.
    private static void add(String name, int number) throws InterruptedException {
        lab.write(name, "key=" + number + "@" + 1_000 * number);
        Lab.until(name + " has committed record " + number, () -> lab.committed(name, name) == number);
    }

    private static boolean isCausedBy(Throwable failure, Throwable cause) {
        return failure == cause || failure != null && isCausedBy(failure.getCause(), cause);
    }

    @Test
    void aCacheFlushThatFailsAtCloseCommitsNothing() throws InterruptedException {
        FailingProgram program = new FailingProgram("closing");
        Properties settings = settings("closing", "at_least_once", 1);
        settings.put("commit.interval.ms", Long.MAX_VALUE);
        try (KafkaStreams streams = program.instance(settings)) {
            streams.start();
            Lab.untilRunning(streams);
            program.plan(Call.DESERIALIZER_IN_CACHE_FLUSH, new TimeoutException("a slow registry"), 1);
            lab.write("closing", "key=1");
            untilProcessed(streams, 1);
        }

        assertTrue(program.hasThrown());
        assertTrue(lab.committed("closing", "closing") <= 0, "the broker gives an empty partition's start");
    }

    @ParameterizedTest
    @ValueSource(strings = {"deserializer", "processor"})
    void aCheckedExceptionGoesToItsHandler(String name) throws InterruptedException {
        Properties settings = settings(name, "at_least_once", 1);
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        settings.put("errors.dead.letter.queue.topic.name", name + "-dead");
        lab.create(name + "-dead", 1);
        lab.write(name, "a=1", "b=" + name, "c=3");
        Serde<String> text = Serdes.String();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(name, Consumed.with(text,
                        Serdes.serdeFrom(text.serializer(), (_, bytes) -> unless("deserializer", Lab.text(bytes)))))
                .mapValues(value -> unless("processor", value)).to(name + "-out");

        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            Lab.until("committed", () -> lab.committed(name, name) == 3);
        }

        assertEquals(List.of("a=1", "c=3"), lab.readAll(name + "-out"));
        assertEquals(List.of("b=" + name), lab.readAll(name + "-dead"));
    }

    @SuppressWarnings("unchecked")
    private static <E extends Exception> String unless(String bad, String value) throws E {
        if (value.equals(bad)) throw (E) new IOException("unexpected character");
        return value;
    }
}
