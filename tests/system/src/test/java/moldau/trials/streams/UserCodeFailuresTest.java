package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.consumer.NoOffsetForPartitionException;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.LogAndContinueExceptionHandler;
import moldau.streams.errors.LogAndContinueProcessingExceptionHandler;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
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
@Tag("libraries")
class UserCodeFailuresTest {
    private static final String ONCE = "exactly_once_v2";
    private static final long LARGE_CACHE = 1 << 20;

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

    @Test
    void noTimeoutOfTheApplicationIsTakenForOneOfTheCluster() throws InterruptedException {
        failAtEachCall("timeout", ONCE, LARGE_CACHE, () -> new TimeoutException("a slow registry"));
    }

    @Test
    @Tag("long")
    void everyCallMayThrowEverything() throws Exception {
        List<Callable<Void>> runs = List.of(
                () -> failAtEachCall("unchecked", ONCE, LARGE_CACHE, IllegalStateException::new),
                () -> failAtEachCall("checked", ONCE, LARGE_CACHE, IOException::new),
                () -> failAtEachCall("error", ONCE, LARGE_CACHE, NoClassDefFoundError::new),
                () -> failAtEachCall("wakeup", ONCE, LARGE_CACHE, WakeupException::new),
                () -> failAtEachCall("migrated", ONCE, LARGE_CACHE, () -> new TaskMigratedException("thrown")),
                () -> failAtEachCall("offset", "at_least_once", 1,
                        () -> new NoOffsetForPartitionException(new TopicPartition("offset", 0))),
                // It names no task, so only the task's own knowledge of the failure has the record processed again.
                () -> failAtEachCall("corrupted", "at_least_once", 1, () -> new TaskCorruptedException(Set.of())));
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Void> each : threads.invokeAll(runs)) each.get();
        }
    }

    private Void failAtEachCall(String name, String guarantee, long cacheBytes, Supplier<Throwable> kind)
            throws InterruptedException {
        FailingProgram program = new FailingProgram(name);
        Properties settings = settings(name, guarantee);
        settings.put("statestore.cache.max.bytes", cacheBytes);
        settings.put("commit.interval.ms", "10");
        List<Throwable> told = new CopyOnWriteArrayList<>();
        int number = 1;
        try (KafkaStreams streams = program.instance(settings)) {
            streams.setUncaughtExceptionHandler(thrown -> {
                told.add(thrown);
                return StreamThreadExceptionResponse.REPLACE_THREAD;
            });
            streams.start();
            add(name, number);
            lab.write(name + "-own-changelog", "something=to restore");
            for (Call call : Call.values()) {
                Throwable thrown = kind.get();
                told.clear();
                program.plan(call, thrown, ++number);
                add(name, number);
                assertTrue(program.hasThrown(), name + " was thrown by " + call);
                boolean asksForRestart =
                        thrown instanceof TaskMigratedException || thrown instanceof TaskCorruptedException;
                assertTrue(asksForRestart || told.stream().anyMatch(each -> isCausedBy(each, thrown)),
                        () -> name + " in " + call + " was not reported, but " + told);
            }
        }
        List<String> expected = IntStream.rangeClosed(1, number).mapToObj(each -> "key=" + each).toList();
        if (guarantee.equals(ONCE)) assertEquals(expected, lab.read(name + "-out", number), name);
        else assertEquals(expected, lab.readAll(name + "-out").stream().distinct().toList(), name);
        return null;
    }

    private static Properties settings(String name, String guarantee) {
        lab.create(name, 1);
        lab.create(name + "-out", 1);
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
        Properties settings = settings("closing", "at_least_once");
        settings.put("commit.interval.ms", Long.MAX_VALUE);
        try (KafkaStreams streams = program.instance(settings)) {
            streams.start();
            Lab.untilRunning(streams);
            program.plan(Call.DESERIALIZER_IN_CACHE_FLUSH, new TimeoutException("a slow registry"), 1);
            lab.write("closing", "key=1");
            Lab.until("processed", () -> streams.metrics().values().stream().anyMatch(
                    each -> each.metricName().name().equals("process-total") && each.metricValue().equals(1.0)));
        }

        assertTrue(program.hasThrown());
        assertEquals(-1, lab.committed("closing", "closing"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deserializer", "processor"})
    void aCheckedExceptionGoesToItsHandler(String name) throws InterruptedException {
        Properties settings = settings(name, "at_least_once");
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
