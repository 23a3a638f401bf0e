package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.parallel.ParallelConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.state.QueryableStoreTypes;
import moldau.test.Moldau;
import moldau.test.MoldauCluster;
import moldau.wire.message.CreateTopicsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One unclean election takes the record `lost` from several topics. Those whose readers are stopped then grow past
/// their old ends, so that only leader epochs show what has happened.
@Tag("long")
@Tag("libraries")
@Timeout(300)
class TruncatedLogsTest {
    private static final List<String> REFILLED = List.of("input", "global", "work", "stopped-rows-changelog");
    private static final List<String> WRITTEN = List.of("idle-rows-changelog", "busy-rows-changelog");
    private static final Set<String> PROCESSED = ConcurrentHashMap.newKeySet();
    private static final Map<String, Long> RESTORED_FROM = new ConcurrentHashMap<>();
    private static final List<KafkaStreams> STARTED = new ArrayList<>();

    @TempDir
    static Path home;

    private static MoldauCluster cluster;
    private static ClusterAdmin admin;
    private static KafkaProducer<String, String> producer;
    private static KafkaStreams idle;
    private static KafkaStreams busy;
    private static KafkaStreams intact;

    @BeforeAll
    static void loseRecords() throws Exception {
        cluster = Moldau.builder().setting("min.insync.replicas", 1).startCluster(3);
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer());
        Moldau leader = cluster.nodes().get(1);
        Moldau follower = cluster.nodes().get(2);
        for (String each : REFILLED) create(each, leader.id(), follower.id());
        for (String each : WRITTEN) create(each, leader.id(), follower.id());
        for (String each : List.of("stopped", "idle", "busy", "intact")) create(each, cluster.nodes().getFirst().id());
        create("intact-rows-changelog", leader.id(), cluster.nodes().getFirst().id());
        idle = table("idle");
        busy = table("busy");
        intact = table("intact");
        List<KafkaStreams> stopping = List.of(table("stopped"), global(), reader());
        writeEverywhere("kept", 1);
        follower.stop();
        writeEverywhere("lost", 2);
        awaitKeys(stopping.get(1), "kept", "lost");
        stopping.forEach(KafkaStreams::close);
        work(Set.of("lost"));

        leader.stop();
        follower.restart();
        for (String each : REFILLED) write(each, "new", "newer");
    }

    @AfterAll
    static void stop() {
        STARTED.forEach(KafkaStreams::close);
        producer.close();
        admin.close();
        cluster.close();
    }

    @Test
    void theParallelConsumerProcessesWhatReplacedAFinishedRecord() throws Exception {
        work(Set.of("kept", "new", "newer"));
    }

    @Test
    void aRestartedApplicationProcessesWhatReplacedItsInput() throws Exception {
        reader();

        Lab.until("at the end", () -> PROCESSED.contains("newer"));
        assertEquals(Set.of("kept", "lost", "new", "newer"), PROCESSED);
    }

    @Test
    void aStoreThatWasClosedIsRebuilt() throws Exception {
        awaitKeys(table("stopped"), "kept", "new", "newer");
    }

    @Test
    void aGlobalStoreThatWasClosedIsRebuilt() throws Exception {
        awaitKeys(global(), "kept", "new", "newer");
    }

    @Test
    void runningTasksWriteTheirStoresToTheirChangelogsAgain() throws Exception {
        write("busy", "new", "newer");
        awaitCommit("busy", 4);

        awaitKeys(busy, "kept", "lost", "new", "newer");
        awaitKeys(idle, "kept", "lost");
        awaitLogged("busy-rows-changelog", "lost");
        awaitLogged("idle-rows-changelog", "lost");
        for (KafkaStreams each : List.of(busy, idle)) {
            each.close();
            each.cleanUp();
        }
        awaitKeys(table("busy"), "kept", "lost", "new", "newer");
        awaitKeys(table("idle"), "kept", "lost");
    }

    @Test
    void aCleanElectionRebuildsNothing() throws Exception {
        write("intact", "new");
        awaitKeys(intact, "kept", "lost", "new");
        intact.close();

        awaitKeys(table("intact"), "kept", "lost", "new");
        assertEquals(3, RESTORED_FROM.get("intact-rows-changelog"));
    }

    private static void create(String topic, Integer... replicas) {
        admin.topics().create(CreateTopicsRequest.Topic.DEFAULT.withName(topic).withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(replicas))))
                .withConfigs(List.of(new CreateTopicsRequest.Config("unclean.leader.election.enable", "true"),
                        new CreateTopicsRequest.Config("cleanup.policy", "compact"))), false);
    }

    private static void write(String topic, String... keys) throws Exception {
        for (String each : keys) producer.send(new ProducerRecord<>(topic, each, each)).get();
    }

    private static void writeEverywhere(String key, long end) throws Exception {
        write("global", key);
        write("work", key);
        for (String each : List.of("input", "stopped", "idle", "busy", "intact")) {
            write(each, key);
            awaitCommit(each, end);
        }
    }

    private static void awaitLogged(String changelog, String key) throws InterruptedException {
        try (var consumer = Consumer.open(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            var partitions = List.of(new TopicPartition(changelog, 0));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Lab.until(key + " in " + changelog, () -> consumer.poll(Duration.ofMillis(50)).stream()
                    .anyMatch(each -> key.equals(Lab.text(each.key()))));
        }
    }

    private static void awaitCommit(String group, long end) throws InterruptedException {
        Lab.until("committed by " + group,
                () -> admin.groupOffsets().committed(group).values().stream().anyMatch(it -> it.offset() == end));
    }

    /// Runs a parallel consumer until it has finished these keys. It fails on all others.
    private static void work(Set<String> keys) throws InterruptedException {
        Set<String> done = ConcurrentHashMap.newKeySet();
        var settings = Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "work",
                "auto.offset.reset", "earliest");
        var builder = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer());
        try (var _ = builder.topics("work").start(record -> {
            if (!keys.contains(record.key())) throw new IllegalStateException("not yet");
            done.add(record.key());
        })) {
            Lab.until("finished: " + keys, () -> done.equals(keys));
        }
    }

    private static KafkaStreams table(String name) {
        var builder = new StreamsBuilder();
        builder.stream(name).toTable(Materialized.as("rows"));
        return start(name, builder);
    }

    private static KafkaStreams global() {
        var builder = new StreamsBuilder();
        builder.globalTable("global", Materialized.as("rows"));
        return start("global", builder);
    }

    private static KafkaStreams reader() {
        var builder = new StreamsBuilder();
        builder.<String, String>stream("input").foreach((key, _) -> PROCESSED.add(key));
        return start("input", builder);
    }

    private static KafkaStreams start(String name, StreamsBuilder builder) {
        var settings = new Properties();
        settings.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "application.id", name,
                "state.dir", home.toString(), "commit.interval.ms", 100, "group.instance.id", name,
                "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
                RESTORED_FROM.put(changelog.topic(), start);
            }

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long offset, long count) {}

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long count) {}
        });
        STARTED.add(streams);
        streams.start();
        return streams;
    }

    private static void awaitKeys(KafkaStreams streams, String... expected) throws InterruptedException {
        var rows = StoreQueryParameters.fromNameAndType("rows", QueryableStoreTypes.<String, String>keyValueStore());
        Lab.until("a store with " + List.of(expected), () -> {
            try (var all = streams.store(rows).all()) {
                List<String> keys = new ArrayList<>();
                all.forEachRemaining(each -> keys.add(each.key));
                return keys.equals(List.of(expected));
            } catch (InvalidStateStoreException _) {
                return false;
            }
        });
    }
}
