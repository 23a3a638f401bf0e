package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import moldau.client.TopicPartition;
import moldau.client.common.metrics.KafkaMetric;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.Sensor.RecordingLevel;
import moldau.client.common.metrics.stats.CumulativeSum;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.consumer.Consumer;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.KafkaConsumer;
import moldau.streams.KafkaClientSupplier;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Produced;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.assignment.ApplicationState;
import moldau.streams.processor.assignment.KafkaStreamsAssignment;
import moldau.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import moldau.streams.processor.assignment.TaskAssignor;
import moldau.streams.processor.internals.DefaultKafkaClientSupplier;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an instance does when its cluster changes, its program fails, or its program wants a say.
@Tag("long")
@Tag("libraries")
class InstanceLifeTest {
    @TempDir
    static Path home;

    private static Lab lab;
    private static int instanceCount;

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final List<KafkaStreams> instances = new ArrayList<>();

    @BeforeAll
    static void startNode() {
        lab = Lab.ours(home);
    }

    @AfterAll
    static void stopNode() throws Exception {
        lab.close();
    }

    @AfterEach
    void closeInstances() {
        for (KafkaStreams each : instances) assertTrue(each.close(Lab.PATIENCE));
    }

    private KafkaStreams made(KafkaStreams streams) {
        instances.add(streams);
        streams.setUncaughtExceptionHandler(thrown -> {
            failure.complete(thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        return streams;
    }

    private KafkaStreams started(StreamsBuilder builder, Properties settings) {
        KafkaStreams streams = made(new KafkaStreams(builder.build(settings), settings));
        streams.start();
        return streams;
    }

    /// Copies the new topic NAME to NAME-out.
    private static StreamsBuilder copying(String name, int partitions) {
        lab.create(name, partitions);
        lab.create(name + "-out", 1);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(name).to(name + "-out");
        return builder;
    }

    private static Properties settings(String application, String... more) {
        Properties settings = lab.settings(application, application + instanceCount++);
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        return settings;
    }

    private static int activeTasks(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream().mapToInt(each -> each.activeTasks().size()).sum();
    }

    private static String stored(KafkaStreams streams, String store, String key) {
        try {
            return streams.store(StoreQueryParameters.fromNameAndType(
                    store, QueryableStoreTypes.<String, String>keyValueStore()).enableStaleStores()).get(key);
        } catch (InvalidStateStoreException notYet) {
            return null;
        }
    }

    @Test
    void theStateListenerMayCloseAnInstanceThatIsBeingClosed() throws Exception {
        lab.create("closed-twice", 1);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("closed-twice").foreach((_, _) -> { });
        var instance = new KafkaStreams(builder.build(), lab.settings("closed-twice", "closed-twice"));
        instance.setStateListener((state, _) -> {
            if (state == KafkaStreams.State.PENDING_SHUTDOWN) instance.close();
        });
        instance.start();

        assertTrue(instance.close(Lab.PATIENCE));
    }

    @Test
    void topicsThatGrowOrGoAreNoticedBetweenRebalances() throws Exception {
        KafkaStreams grown = started(copying("grown", 1), settings("grown"));
        Lab.untilRunning(started(copying("gone", 1), settings("gone")));
        Lab.untilRunning(grown);

        lab.admin().topics().createPartitions("grown", 3, null);
        lab.admin().topics().delete("gone");

        Lab.until("reading the new partitions", () -> activeTasks(grown) == 3);
        assertInstanceOf(MissingSourceTopicException.class, failure.get(Lab.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    /// A supplied consumer matches the pattern itself, and revokes the topic's partitions before the group rebalances.
    /// One task loses one of its two inputs, and the other task its only one.
    @ParameterizedTest
    @CsvSource({"at_least_once, 600000", "exactly_once_v2, 100"})
    void tasksGoOnWithoutADeletedTopicThatASuppliedConsumerHadMatched(String guarantee, String commitMs)
            throws Exception {
        lab.create(guarantee + "-in-deleted", 2);
        lab.create(guarantee + "-in-kept", 1);
        lab.create(guarantee + "-out", 1);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(Pattern.compile(guarantee + "-in-.*")).to(guarantee + "-out");
        Properties settings = settings(guarantee, "processing.guarantee", guarantee, "commit.interval.ms", commitMs,
                "metadata.max.age.ms", "100");
        KafkaStreams streams = made(new KafkaStreams(builder.build(), settings, new DefaultKafkaClientSupplier() { }));
        streams.start();
        lab.write(guarantee + "-in-deleted", "a=1");
        lab.write(guarantee + "-in-kept", "b=1");
        lab.read(guarantee + "-out", 2);

        lab.admin().topics().delete(guarantee + "-in-deleted");

        Lab.until("without the topic", () -> failure.isDone() || activeTasks(streams) == 1);
        assertNull(failure.getNow(null));
        lab.write(guarantee + "-in-kept", "b=2", "c=1");
        assertEquals(List.of("a=1", "b=1", "b=2", "c=1"), lab.read(guarantee + "-out", 4).stream().sorted().toList());
        assertNull(failure.getNow(null));
    }

    @ParameterizedTest
    @CsvSource({"at_least_once, false", "exactly_once_v2, false", "at_least_once, true", "exactly_once_v2, true"})
    void storesKeepTheirContentWhenMatchingTopicsComeAndGo(String guarantee, boolean isDurable) throws Exception {
        String name = "matched-" + guarantee + "-" + isDurable;
        lab.create(name + "-in-old", 1);
        lab.create(name + "-out", 1);
        var store = Materialized.<String, String>as(
                isDurable ? Stores.persistentKeyValueStore("all") : Stores.inMemoryKeyValueStore("all"));
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(Pattern.compile(name + "-in-.*")).groupByKey()
                .reduce(String::concat, isDurable ? store : store.withLoggingDisabled()).toStream().to(name + "-out");
        KafkaStreams streams = started(builder, settings(name, "processing.guarantee", guarantee,
                "commit.interval.ms", "100", "metadata.max.age.ms", "100"));
        lab.write(name + "-in-old", "k=a");
        lab.read(name + "-out", 1);

        lab.create(name + "-in-new", 1);
        lab.write(name + "-in-new", "k=b");
        assertEquals(List.of("k=a", "k=ab"), lab.read(name + "-out", 2));

        lab.admin().topics().delete(name + "-in-old");
        Lab.until("without the topic", () -> streams.metadataForLocalThreads().stream()
                .flatMap(each -> each.activeTasks().stream()).anyMatch(each -> each.topicPartitions().size() == 1));
        lab.write(name + "-in-new", "k=c");
        assertEquals(List.of("k=a", "k=ab", "k=abc"), lab.read(name + "-out", 3));
        assertNull(failure.getNow(null));
    }

    @Test
    void copiesFollowAnInputThatIsTheirChangelog() throws Exception {
        lab.create("prices", 1);
        for (int i = 0; i < 2; i++) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.table("prices", Materialized.as(Stores.inMemoryKeyValueStore("prices")));
            started(builder, settings("copies", "topology.optimization", "all", "num.standby.replicas", "1"));
        }
        Lab.until("on standby", () -> instances.stream().flatMap(each -> each.metadataForLocalThreads().stream())
                .anyMatch(each -> !each.standbyTasks().isEmpty()));

        lab.write("prices", "tea=3");

        Lab.until("in both", () -> instances.stream().allMatch(each -> "3".equals(stored(each, "prices", "tea"))));
        assertEquals(1, instances.stream().flatMap(each -> each.metrics().values().stream())
                .filter(each -> each.metricName().name().equals("standby-updating-tasks"))
                .mapToDouble(each -> (double) each.metricValue()).sum());
    }

    @Test
    void aRunningInstanceGivesViewsOfPartitionsThatAreNotHere() throws Exception {
        lab.create("viewed", 1);
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("viewed", Materialized.as(Stores.inMemoryKeyValueStore("viewed")));
        KafkaStreams streams = started(builder, settings("viewed"));
        Lab.untilRunning(streams);

        var view = streams.store(StoreQueryParameters.fromNameAndType(
                "viewed", QueryableStoreTypes.<String, String>keyValueStore()).withPartition(1));

        assertThrows(InvalidStateStoreException.class, () -> view.get("tea"));
    }

    @Test
    void errorsInTheLastCommitAndInClosingDoNotHoldCloseUp() throws Exception {
        lab.create("last", 1);
        lab.write("last", "a=1");
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("last").groupByKey().reduce(String::concat, Materialized.as("held")).toStream()
                .process(() -> new Processor<String, String, Void, Void>() {
                    @Override
                    public void process(Record<String, String> record) {
                        throw new AssertionError("in the commit");
                    }

                    @Override
                    public void close() {
                        throw new AssertionError("in closing");
                    }
                });
        KafkaStreams streams = started(builder, settings("last", "commit.interval.ms", "600000"));
        Lab.until("held back", () -> stored(streams, "held", "a") != null);

        assertTrue(streams.close(Lab.PATIENCE));

        // The broker gives a group the start of a partition that it finds empty.
        lab.admin().groupOffsets().committed("last").values().forEach(each -> assertEquals(0, each.offset()));
        // It was the only instance, so a successor does not wait for it, with or without its state.
        assertEquals(List.of(), lab.admin().groups().participants("last").all());
    }

    @Test
    void aRemovedThreadHasGoneAndAnInstanceWithoutThreadsCloses() throws Exception {
        KafkaStreams streams = started(copying("threads", 2), settings("threads", "num.stream.threads", "2"));
        Lab.untilRunning(streams);

        streams.removeStreamThread().orElseThrow();
        assertEquals(1, streams.metadataForLocalThreads().size());
        Lab.until("taken over", () -> activeTasks(streams) == 2);
        streams.removeStreamThread().orElseThrow();

        assertEquals(Optional.empty(), streams.removeStreamThread());
    }

    @Test
    void startThrowsIfAGlobalStoreCannotBeFilled() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("nowhere");
        KafkaStreams streams = made(new KafkaStreams(builder.build(), settings("unfilled")));

        assertThrows(MissingSourceTopicException.class, streams::start);

        Lab.until("ended", () -> streams.state() == KafkaStreams.State.ERROR);
    }

    @Test
    void aGlobalStoreOnDiskGoesOnWhereItWas() {
        lab.create("rates", 2);
        Properties settings = settings("rates");
        List<Long> batches = new CopyOnWriteArrayList<>();
        for (String key : List.of("eur", "usd")) {
            lab.write("rates", key + "=1");
            StreamsBuilder builder = new StreamsBuilder();
            builder.globalTable("rates", Materialized.as(Stores.persistentTimestampedKeyValueStore("rates")));
            try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
                streams.setGlobalStateRestoreListener(new StateRestoreListener() {
                    @Override
                    public void onRestoreStart(TopicPartition input, String store, long first, long end) {}

                    @Override
                    public void onBatchRestored(TopicPartition input, String store, long last, long count) {
                        batches.add(count);
                    }

                    @Override
                    public void onRestoreEnd(TopicPartition input, String store, long total) {}
                });
                streams.start();
                assertEquals("1", stored(streams, "rates", "eur"));
                assertEquals("1", stored(streams, "rates", key));
            }
        }
        assertEquals(List.of(1L, 1L), batches, "each record is read once");
    }

    @Test
    void theClientsOfASupplierDoTheWork() {
        StreamsBuilder builder = copying("supplied", 2);
        Set<Object> names = ConcurrentHashMap.newKeySet();
        KafkaClientSupplier supplier = new DefaultKafkaClientSupplier() {
            @Override
            public moldau.client.producer.Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
                names.add(config.get("client.id"));
                return super.getProducer(config);
            }
        };
        Properties settings = settings("supplied", "client.id", "mine", "processing.guarantee", "exactly_once_v2");
        made(new KafkaStreams(builder.build(), settings, supplier)).start();

        lab.write("supplied", "a=1");

        assertEquals(List.of("a=1"), lab.read("supplied-out", 1));
        assertEquals(Set.of("mine-StreamThread-1-producer"), names);
    }

    /// Runs the tasks of partition 0 only.
    public static final class FirstOnly implements TaskAssignor {
        @Override
        public TaskAssignment assign(ApplicationState state) {
            return new TaskAssignment(state.kafkaStreamsStates(true).keySet().stream().map(each ->
                    KafkaStreamsAssignment.of(
                            each, Set.of(new AssignedTask(new TaskId(0, 0), AssignedTask.Type.ACTIVE)))).toList());
        }
    }

    @Test
    void anAssignorOfTheProgramIsObeyedAndItsMistakesAreNamed() throws Exception {
        StreamsBuilder builder = copying("assigned", 3);
        KafkaStreams one = started(builder, settings("assigned", "task.assignor.class", FirstOnly.class.getName()));
        Lab.untilRunning(one);
        assertEquals(1, activeTasks(one));

        started(builder, settings("assigned", "task.assignor.class", FirstOnly.class.getName()));

        assertInstanceOf(TaskAssignmentException.class, failure.get(Lab.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void metricsCountWhatWasDoneAndGoWithTheInstance() throws Exception {
        StreamsBuilder builder = copying("counted", 1);
        builder.stream("counted").process(() -> new Processor<Object, Object, Void, Void>() {
            private Sensor sensor;

            @Override
            public void init(ProcessorContext<Void, Void> context) {
                sensor = context.metrics().addRateTotalSensor("shop", "till", "sale", RecordingLevel.INFO);
            }

            @Override
            public void process(Record<Object, Object> record) {
                sensor.record();
            }
        });
        KafkaStreams streams = started(builder, settings("counted"));

        lab.write("counted", "a=1", "b=22");

        Map<String, Double> expected = Map.of("stream-thread-metrics process-total", 2.0,
                "stream-topic-metrics bytes-produced-total", 5.0, "stream-shop-metrics sale-total", 2.0,
                "producer-metrics record-send-total", 2.0);
        Lab.until("counted", () -> streams.metrics().values().stream().filter(each -> each.metricValue().equals(
                expected.get(each.metricName().group() + " " + each.metricName().name()))).count() == expected.size());
        var failed = (KafkaMetric) streams.metrics().values().stream()
                .filter(each -> each.metricName().name().equals("failed-stream-threads")).findFirst().orElseThrow();
        assertTrue(failed.measurable() instanceof CumulativeSum, "Micrometer tells a counter by its class");
        for (String name : List.of("client-state", "thread-state", "recording-level")) {
            var listed = streams.metrics().keySet().stream().filter(each -> each.name().equals(name)).toList();
            assertEquals(1, listed.size(), name);
            assertTrue(listed.getFirst().tags().containsKey("process-id"), name);
        }
        streams.close();
        assertEquals(Map.of(), streams.metrics());
    }

    @Test
    void theLatencyAtASinkIncludesTheTimeOfProcessing() throws Exception {
        long workMs = 200;
        lab.create("slow", 1);
        lab.create("slow-out", 1);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("slow").process(() -> new ContextualProcessor<Object, Object, Object, Object>() {
            @Override
            public void process(Record<Object, Object> record) {
                Record<Object, Object> fresh = record.withTimestamp(context().currentSystemTimeMs());
                CompletableFuture.runAsync(() -> { }, CompletableFuture.delayedExecutor(workMs, TimeUnit.MILLISECONDS))
                        .join();
                context().forward(fresh);
            }
        }).to("slow-out", Produced.as("end"));
        KafkaStreams streams = started(builder, settings("slow"));

        lab.write("slow", "a=1");

        DoubleSupplier latencyMs = () -> streams.metrics().values().stream()
                .filter(each -> each.metricName().name().equals("record-e2e-latency-min")
                        && "end".equals(each.metricName().tags().get("processor-node-id")))
                .mapToDouble(each -> (Double) each.metricValue()).findAny().orElse(Double.NaN);
        Lab.until("measured", () -> Double.isFinite(latencyMs.getAsDouble()));
        assertTrue(latencyMs.getAsDouble() >= workMs, latencyMs.getAsDouble() + " ms");
    }

    @Test
    void aStoreIsMadeAnewWhenItsChangelogLosesWhatWasRestored() throws Exception {
        lab.create("cut", 1);
        lab.create("cut-store-changelog", 1);
        lab.write("cut-store-changelog", "a=1", "b=2");
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("cut").toTable(Materialized.as("store"));
        KafkaClientSupplier supplier = new DefaultKafkaClientSupplier() {
            @Override
            public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config) {
                return new ReaderOfACutLog(config, new TopicPartition("cut-store-changelog", 0));
            }
        };

        KafkaStreams streams = made(new KafkaStreams(builder.build(), settings("cut"), supplier));
        streams.start();

        Lab.until("restored", () -> "2".equals(stored(streams, "store", "b")));
        assertNull(stored(streams, "store", "lost"));
    }

    /// Brings a record at offset 0 that the log does not have, and then goes back to read the log.
    private static final class ReaderOfACutLog extends KafkaConsumer<byte[], byte[]> {
        private final TopicPartition partition;
        private int polls;

        ReaderOfACutLog(Map<String, Object> config, TopicPartition partition) {
            super(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            this.partition = partition;
        }

        @Override
        public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            if (++polls <= 2) seek(partition, polls == 1 ? 1 : 0);
            if (polls > 1) return super.poll(timeout);
            byte[] lost = "lost".getBytes(StandardCharsets.UTF_8);
            var record = new ConsumerRecord<>(partition.topic(), 0, 0, lost, lost);
            return new ConsumerRecords<>(Map.of(partition, List.of(record)), Map.of());
        }
    }
}
