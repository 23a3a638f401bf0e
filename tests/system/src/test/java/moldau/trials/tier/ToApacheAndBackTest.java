package moldau.trials.tier;

import static moldau.trials.tier.TierClients.SEGMENT;
import static moldau.trials.tier.TierClients.await;
import static moldau.trials.tier.TierClients.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.broker.metadata.Format;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster with a compacted topic in remote storage, a delayed queue and `moldau.durability=fsync` goes node by node
/// to Apache Kafka, which has no plug-in for remote storage, and back. Its only controller goes too.
@Tag("long")
@Tag("slow")
@Tag("mixed")
@Tag("moldau.broker.tier")
class ToApacheAndBackTest {
    private static final List<String> TOPICS = List.of("table", "events", "jobs");
    private static final Map<Integer, List<Integer>> SECOND_LEADS = Map.of(0, List.of(2, 1));
    private static final ConfigResource WORKERS = new ConfigResource(ConfigResource.Type.GROUP, "workers");
    private static final String HEADER_SETTING = "moldau.share.not.before.header";

    @TempDir
    Path dir;

    private final Map<String, String> table = new HashMap<>();
    private NodeProcess first;
    private NodeProcess second;
    private TierClients clients;

    @AfterEach
    void stop() {
        if (clients != null) clients.close();
        first.close();
        second.close();
    }

    @Test
    void nothingIsMissingAfterwards() throws Exception {
        startCluster();
        fillTopics();
        fillQueue();
        assertExtensionsAreListed();

        switchTo(Make.APACHE, second);
        clients.admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
        await("Apache Kafka to lead", () -> clients.offset("table", OffsetSpec.earliest()) > 0);
        assertExtensionsAreListed();
        put("written on Apache", 2 * SEGMENT);
        switchTo(Make.APACHE, first);
        put("written without Moldau", SEGMENT);
        for (String node : List.of("first", "second")) awaitNewSnapshot(node);

        switchTo(Make.MOLDAU, second);
        switchTo(Make.MOLDAU, first);
        assertRecordsAreThere();
        assertExtensionsAreListed();
        assertJobsStillWait();
        for (NodeProcess each : List.of(first, second)) {
            assertEquals(List.of(), Files.readAllLines(each.log()).stream().filter(line -> line.contains(" ERROR "))
                    .toList());
        }
    }

    private void startCluster() throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        String voters = "1@127.0.0.1:" + ports[1];
        var settings = TierClients.settings(Map.of("controller.quorum.voters", voters,
                "rsm.config.storage.root", Files.createDirectory(dir.resolve("store")).toString(),
                "offsets.topic.replication.factor", "2", "rlmm.config.remote.log.metadata.topic.min.isr", "1",
                "share.coordinator.state.topic.num.partitions", "1", "share.coordinator.state.topic.min.isr", "1",
                "share.coordinator.state.topic.replication.factor", "2", "moldau.http.listeners", "",
                "broker.heartbeat.interval.ms", "200", "metadata.log.max.snapshot.interval.ms", "1000"));
        first = NodeProcess.both(Make.MOLDAU, 1, ports, dir.resolve("first"), Format.Quorum.None.FIXED, settings);
        second = NodeProcess.broker(Make.MOLDAU, 2, voters, dir.resolve("second"), settings);
        first.launch();
        second.start();
        first.awaitStarted();
        clients = new TierClients(first.bootstrap() + "," + second.bootstrap());
    }

    private void fillTopics() throws Exception {
        clients.create(new NewTopic("table", SECOND_LEADS), "cleanup.policy", "compact",
                "moldau.remote.compact", "true", "min.cleanable.dirty.ratio", "0");
        put("old", 6 * SEGMENT);
        clients.create(new NewTopic("events", SECOND_LEADS));
        clients.write("events", 0, 6 * SEGMENT);
        clients.awaitLocalStart("table", 3 * SEGMENT);
        clients.awaitLocalStart("events", 3 * SEGMENT);
        clients.admin.deleteRecords(Map.of(new TopicPartition("events", 0), RecordsToDelete.beforeOffset(7))).all()
                .get();
    }

    /// Every other record replaces the value of one key.
    private void put(String prefix, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            String key = i % 2 == 0 ? "often" : prefix + i;
            table.put(key, value(i));
            var sent = clients.producer.send(new ProducerRecord<>("table", key, value(i)));
            if (i == count - 1) sent.get();
        }
    }

    private void fillQueue() throws Exception {
        clients.admin.createTopics(List.of(new NewTopic("jobs", SECOND_LEADS)
                .configs(Map.of("moldau.durability", "fsync")))).all().get();
        setOnWorkers("share.auto.offset.reset", "earliest");
        setOnWorkers(HEADER_SETTING, "at");
        var later = new ProducerRecord<String, String>("jobs", "later");
        later.headers().add("at", ("" + (System.currentTimeMillis() + 3_600_000)).getBytes(StandardCharsets.UTF_8));
        clients.producer.send(later).get();
        clients.producer.send(new ProducerRecord<>("jobs", "done")).get();
        assertEquals(Set.of("done"), workUntil("done"));
    }

    private void setOnWorkers(String key, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        clients.admin.incrementalAlterConfigs(Map.of(WORKERS, List.of(change))).all().get();
    }

    private Set<String> workUntil(String job) throws Exception {
        var done = new TreeSet<String>();
        try (var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", first.bootstrap(),
                "group.id", "workers"), new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            await("the job " + job, () -> {
                worker.poll(Duration.ofMillis(100)).forEach(each -> done.add(each.value()));
                return done.contains(job);
            });
            worker.commitSync();
        }
        return done;
    }

    private void switchTo(Make make, NodeProcess node) throws Exception {
        node.stop();
        node.become(make);
        node.with("remote.log.storage.system.enable", "" + (make == Make.MOLDAU)).start();
        await("all replicas to be in sync", () -> clients.admin.describeTopics(TOPICS).allTopicNames().get().values()
                .stream().allMatch(each -> each.partitions().getFirst().isr().size() == 2));
    }

    private void awaitNewSnapshot(String node) throws Exception {
        Path metadata = dir.resolve(node).resolve("data").resolve("__cluster_metadata-0");
        Set<String> before = Set.of(metadata.toFile().list());
        await("a snapshot of " + node, () -> List.of(metadata.toFile().list()).stream()
                .anyMatch(each -> each.endsWith(".checkpoint") && !before.contains(each)));
    }

    /// The command refuses the switch, says why, and finds every setting whichever node it asks first.
    private void assertExtensionsAreListed() {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exit = Main.run(new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false),
                List.of("cluster", "extensions", "-b", second.bootstrap()));
        String said = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(1, exit, said);
        for (String line : List.of("topic table: moldau.remote.compact=true",
                "topic events: remote.storage.enable=true", "topic jobs: moldau.durability=fsync",
                "group workers: " + HEADER_SETTING + "=at", "Do not switch yet")) {
            assertTrue(said.contains(line), said);
        }
    }

    private void assertRecordsAreThere() throws Exception {
        // When the new segments have left the disk, the leader has also deleted whatever it would.
        put("new", 4 * SEGMENT);
        clients.write("events", 6 * SEGMENT, 10 * SEGMENT);
        clients.awaitLocalStart("table", 10 * SEGMENT);
        clients.awaitLocalStart("events", 7 * SEGMENT);
        var found = new HashMap<String, String>();
        for (var each : clients.read("table")) found.put(each.key(), each.value());
        assertEquals(table, found);
        clients.expect("events", 7, 10 * SEGMENT);
    }

    private void assertJobsStillWait() throws Exception {
        clients.producer.send(new ProducerRecord<>("jobs", "due")).get();
        assertEquals(Set.of("due"), workUntil("due"));
        setOnWorkers(HEADER_SETTING, "");
        assertEquals(Set.of("later"), workUntil("later"));
    }
}
