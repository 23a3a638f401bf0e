package moldau.streams.engine.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serdes;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.CloseOptions;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store that comes out of `moldau.snapshot.dir` is as old as its snapshot until it has caught up.
@Tag("long")
@Tag("libraries")
class ArchivedAgeTest {
    private static final int ROWS = 500;
    private static final String CHANGELOG = "app-rows-changelog";
    private static final TaskId TASK = new TaskId(0, 0);

    @TempDir
    private Path home;

    private final OsWorld world = new OsWorld(OsWorld.Options.standard().withLoops(1));
    /// The offsets at which restores have begun.
    private final List<Long> starts = new CopyOnWriteArrayList<>();
    private Node node;
    private String address;
    private ClusterAdmin admin;

    /// Leaves a snapshot that is two hours old and lacks the last record of its changelog.
    @BeforeEach
    void start() throws Exception {
        var settings = NodeSettings.development(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", home.resolve("data").toString(), "offsets.topic.num.partitions", "1",
                "group.initial.rebalance.delay.ms", "0"));
        node = Node.start(world, ((NodeSettings.Read.Good) settings).node(), "");
        address = node.listeners().stream().filter(each -> !each.controller()).findFirst().orElseThrow().bound()
                .toString();
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", address));
        admin.topics().create(new TopicSpec("in", 1, (short) 1, Map.of()), false);
        write("in", ROWS);
        var archive = new SnapshotArchive(Files.createDirectory(home.resolve("shared")).resolve("app"), -1);
        try (KafkaStreams first = instance("first")) {
            first.start();
            until(() -> archive.of(TASK).stream().anyMatch(it -> it.offer().stores().getFirst().offset() == ROWS - 1));
            first.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        }
        ArchivedSnapshot last = archive.of(TASK).getFirst();
        var old = new ArchivedSnapshot(last.wallMs() - Duration.ofHours(2).toMillis(), last.offer(), last.hashes());
        Files.write(home.resolve("shared/app/0_0/1000000.snapshot"), old.write());
        write(CHANGELOG, 1);
        starts.clear();
    }

    @AfterEach
    void stop() {
        admin.close();
        node.stop();
        world.close();
    }

    @Test
    void aSnapshotThatOutlivesTheTombstonesDuringAPauseIsDropped() throws Exception {
        resumeWithTombstonesOf(Duration.ofHours(1));
        assertEquals(List.of((long) ROWS, 0L), starts);
    }

    @Test
    void aSnapshotThatIsStillYoungEnoughAfterAPauseIsKept() throws Exception {
        resumeWithTombstonesOf(Duration.ofHours(3));
        assertEquals(List.of((long) ROWS), starts);
    }

    @Test
    void anInstanceThatIsCutOffFromTheBrokersWritesNoSnapshots() throws Exception {
        var archive = new SnapshotArchive(home.resolve("shared/app"), -1);
        KafkaStreams second = instance("second");
        try {
            long startedMs = System.currentTimeMillis();
            second.start();
            until(() -> archive.of(TASK).stream().anyMatch(each -> each.wallMs() >= startedMs));
            node.stop();
            long cutOffMs = System.currentTimeMillis();
            // Ten snapshots are due in this time.
            until(() -> System.currentTimeMillis() > cutOffMs + 1_000);
            assertTrue(archive.of(TASK).stream().allMatch(each -> each.wallMs() <= cutOffMs));
        } finally {
            second.close(Duration.ofSeconds(20));
        }
    }

    /// A shorter retention stands in for the time that passes during the pause.
    private void resumeWithTombstonesOf(Duration retention) throws Exception {
        String key = "delete.retention.ms";
        String value = Long.toString(retention.toMillis());
        try (KafkaStreams second = instance("second")) {
            second.pause();
            second.start();
            until(() -> !starts.isEmpty());
            admin.configs().alter(AdminConfigs.TOPIC, CHANGELOG, List.of(new ConfigOp(key, ConfigOp.SET, value)));
            until(() -> admin.configs().of(AdminConfigs.TOPIC, CHANGELOG, List.of(key)).getFirst().value()
                    .equals(value));
            second.resume();
            until(() -> second.state() == KafkaStreams.State.RUNNING);
        }
    }

    private KafkaStreams instance(String name) {
        Properties settings = new Properties();
        settings.putAll(Map.of("application.id", "app", "bootstrap.servers", address, "commit.interval.ms", "100",
                "state.dir", home.resolve(name).toString(), "acceptable.recovery.lag", "10",
                "moldau.snapshot.dir", home.resolve("shared").toString(), "moldau.snapshot.interval.ms", "100"));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Consumed.with(Serdes.String(), Serdes.String()),
                Materialized.as(Stores.persistentTimestampedKeyValueStore("rows")));
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long first, long end) {
                starts.add(first);
            }

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {}

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long total) {}
        });
        return streams;
    }

    private void write(String topic, int count) {
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", address))) {
            IntStream.range(0, count).mapToObj(key -> (topic + key).getBytes(UTF_8))
                    .map(key -> producer.send(new Event(topic, Event.ANY, Event.NOW, key, key, List.of())))
                    .toList().forEach(CompletableFuture::join);
        }
    }

    private static void until(Callable<Boolean> isSo) throws Exception {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!isSo.call()) {
            assertTrue(System.nanoTime() < deadline, "it has not happened within a minute");
            Thread.sleep(10);
        }
    }
}
