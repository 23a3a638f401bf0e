package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.kstream.Materialized;
import moldau.streams.query.KeyQuery;
import moldau.streams.query.StateQueryRequest;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Queries while partitions move between the threads of an instance, with both group protocols.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class MovingPartitionsQueryTest {
    private static final String STORE = "counts";
    private static final int PARTITIONS = 4;
    private static final List<String> KEYS = IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();
    private static final int THROWS = -1;

    private static Lab lab;

    private final AtomicBoolean fails = new AtomicBoolean();
    private final AtomicInteger failures = new AtomicInteger();

    @BeforeAll
    static void start(@TempDir Path home) {
        lab = Lab.ours(home, Map.of("group.streams.initial.rebalance.delay.ms", "0",
                "group.streams.min.heartbeat.interval.ms", "200", "group.streams.heartbeat.interval.ms", "200",
                "group.streams.assignment.interval.ms", "0"));
    }

    @AfterAll
    static void stop() throws Exception {
        lab.close();
    }

    private static void fill(String topic) {
        lab.create(topic, PARTITIONS);
        lab.write(topic, KEYS.stream().map(each -> each + "=v").toArray(String[]::new));
    }

    private KafkaStreams instance(String application, String name, String protocol, int threads) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream(application).peek((_, _) -> {
            if (fails.getAndSet(false)) throw new IllegalStateException("a passing failure");
        }).groupByKey().count(Materialized.as(Stores.inMemoryKeyValueStore(STORE)));
        Properties settings = lab.settings(application, application + name);
        settings.putAll(Map.of("group.protocol", protocol, "num.stream.threads", threads));
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(_ -> {
            failures.incrementAndGet();
            return StreamThreadExceptionResponse.REPLACE_THREAD;
        });
        return streams;
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "streams"})
    void theOnlyInstanceFindsEachKeyOrThrowsWhileThreadsFailComeAndGo(String protocol) throws Exception {
        String application = "alone-" + protocol;
        fill(application);
        Set<String> wrong = new ConcurrentSkipListSet<>();
        var isOver = new AtomicBoolean();
        try (KafkaStreams streams = instance(application, "a", protocol, 2)) {
            streams.start();
            untilSpread(streams, 2);
            Lab.until("committed", () -> committed(application) == KEYS.size());
            var queries = CompletableFuture.runAsync(() -> {
                while (!isOver.get()) query(streams, wrong);
            }, Thread.ofPlatform()::start);
            try {
                fails.set(true);
                lab.write(application, "k0=v");
                Lab.until("counted again", () -> failures.get() == 1 && committed(application) > KEYS.size());
                untilSpread(streams, 2);
                streams.addStreamThread();
                untilSpread(streams, 3);
                streams.removeStreamThread();
                untilSpread(streams, 2);
            } finally {
                isOver.set(true);
            }
            queries.join();
        }
        assertEquals(Set.of(), wrong);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "streams"})
    void queriesWorkAgainWhenTheTasksOfARemovedThreadHaveGoneToAnotherInstance(String protocol) throws Exception {
        String application = "two-" + protocol;
        fill(application);
        try (KafkaStreams shrinking = instance(application, "a", protocol, 3);
                KafkaStreams other = instance(application, "b", protocol, 1)) {
            shrinking.start();
            other.start();
            Lab.until("spread", () -> threadsWithTasks(shrinking) == 3 && threadsWithTasks(other) == 1);

            shrinking.removeStreamThread();
            shrinking.removeStreamThread();

            Lab.until("answering", () -> tasks(other) == 2 && tasks(shrinking) == 2
                    && found(shrinking) + found(other) == KEYS.size());
        }
    }

    private static long committed(String application) {
        return lab.admin().groupOffsets().committed(application).values().stream().mapToLong(each -> each.offset())
                .sum();
    }

    private static void query(KafkaStreams streams, Set<String> wrong) {
        int found = found(streams);
        if (found != THROWS && found != KEYS.size()) wrong.add("a view has found " + found + " keys");
        var results = streams.query(StateQueryRequest.inStore(STORE).withQuery(KeyQuery.withKey("k1")));
        Set<Integer> listed = results.getPartitionResults().keySet();
        if (listed.size() != PARTITIONS) wrong.add("a query has listed the partitions " + listed);
        LockSupport.parkNanos(1_000_000);
    }

    private static int found(KafkaStreams streams) {
        try {
            var store = streams.store(StoreQueryParameters.fromNameAndType(STORE, QueryableStoreTypes.keyValueStore()));
            return (int) KEYS.stream().filter(each -> store.get(each) != null).count();
        } catch (InvalidStateStoreException _) {
            return THROWS;
        }
    }

    private static void untilSpread(KafkaStreams streams, int threads) throws InterruptedException {
        Lab.until("on " + threads + " threads", () -> streams.state() == KafkaStreams.State.RUNNING
                && threadsWithTasks(streams) == threads && found(streams) == KEYS.size());
    }

    private static long threadsWithTasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream().filter(each -> !each.activeTasks().isEmpty()).count();
    }

    private static int tasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream().mapToInt(each -> each.activeTasks().size()).sum();
    }
}
