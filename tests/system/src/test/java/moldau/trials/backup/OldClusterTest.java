package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import moldau.state.cluster.ConfigResource;
import moldau.trials.kit.Await;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.NodeProcess.Make;
import moldau.trials.past.ClusterPast;
import moldau.trials.past.PastRecord;
import moldau.trials.past.PastTrait;
import moldau.trials.past.TopicPast;
import moldau.trials.torture.Cluster;
import moldau.wire.record.ConfigRecord;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three processes begin beyond offset 2^32, and take Apache Kafka's producer, a group and a queue through a
/// reassignment, a kill, a backup and its restore. Apache Kafka then runs on their directories. `-Dpast.seed` draws
/// another past.
@Tag("long")
@Tag("slow")
@Tag("mixed")
class OldClusterTest {
    private static final long SEED = Long.getLong("past.seed", 1);
    private static final List<String> TOPICS = List.of("orders", "prices");
    private static final int PARTITIONS = 3;
    private static final int RECORDS_PER_ROUND = 300;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Map<String, String> SETTINGS = Map.of("offsets.topic.num.partitions", "2",
            "share.coordinator.state.topic.num.partitions", "2", "auto.create.topics.enable", "false",
            "group.share.min.heartbeat.interval.ms", "500", "group.share.heartbeat.interval.ms", "500",
            "log.cleaner.backoff.ms", "1000", "log.cleaner.dedupe.buffer.size", "8000000");

    /// The value of each record, by its topic, partition and offset.
    private final Map<String, String> written = new TreeMap<>();
    private final List<String> consumed = new ArrayList<>();
    private final List<String> worked = new ArrayList<>();
    private Cluster cluster;

    @Test
    void everyRecordIsThereOnce(@TempDir Path directory) throws Exception {
        System.out.println("-Dpast.seed=" + SEED);
        try (var nodes = new Cluster(directory, new Cluster.Plan(Make.MOLDAU, 3, true, true, SETTINGS, 0))) {
            cluster = nodes;
            List<TopicPast> topics = cluster.age(SEED, this::addTopics);
            cluster.start();
            produceDuring(() -> reassign(topics));
            consumeAndWork();
            produceDuring(() -> {
                cluster.broker(2).member().kill();
                cluster.broker(2).member().start();
            });
            consumeAndWork();

            produceDuring(() -> { });
            run("backup", directory.resolve("backup"), "--allow-unencrypted");
            for (String each : TOPICS) run("topic", "delete", each, "--yes", "--purge");
            run("restore", directory.resolve("backup"), "--topics", String.join("|", TOPICS));
            produceDuring(() -> { });
            consumeAndWork();
            assertEquals(expected(), readAsGroup("auditor", new ArrayList<>()));
            assertEquals(List.of(), cluster.errors());

            cluster.members().parallelStream().forEach(NodeProcess::stop);
            cluster.members().forEach(each -> each.become(Make.APACHE));
            cluster.start();
            produceDuring(() -> { });
            assertEquals(expected(), readAsGroup("billing", consumed));
            assertEquals(expected(), readAsGroup("another-auditor", new ArrayList<>()));
        }
    }

    private List<TopicPast> addTopics(ClusterPast past) {
        past.set(new ConfigRecord(ConfigResource.GROUP, "workers", "share.auto.offset.reset", "earliest"));
        past.set(new ConfigRecord(ConfigResource.GROUP, "workers", "share.isolation.level", "read_committed"));
        return TOPICS.stream().map(topic -> {
            boolean isTable = topic.equals("prices");
            var traits = Set.of(PastTrait.BEYOND_32_BITS, PastTrait.OLD_FORMATS, PastTrait.TRANSACTIONS,
                    isTable ? PastTrait.COMPACTED : PastTrait.KEPT_FOR_YEARS);
            var settings = isTable ? Map.of("cleanup.policy", "compact") : Map.of("retention.ms", "-1");
            return past.add(topic, PARTITIONS, 2, settings, traits, (partition, blank) -> {
                PastRecord record = PastRecord.Author.UNIQUE.write(partition, blank);
                written.put(place(topic, partition, record.offset()), record.text());
                return record;
            });
        }).toList();
    }

    private interface Step {
        void run() throws Exception;
    }

    private void produceDuring(Step step) throws Exception {
        var sent = new HashMap<String, Future<RecordMetadata>>();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS_PER_ROUND; i++) {
                if (i == RECORDS_PER_ROUND / 2) step.run();
                String value = "new" + (written.size() + i);
                sent.put(value, producer.send(new ProducerRecord<>(TOPICS.get(i % 2), i % PARTITIONS, value, value)));
            }
        }
        for (var each : sent.entrySet()) {
            RecordMetadata at = each.getValue().get();
            assertTrue(at.offset() > 1L << 32, at::toString);
            written.put(place(at.topic(), at.partition(), at.offset()), each.getKey());
        }
    }

    /// Each partition's leader gives way to the broker that has no replica yet.
    private void reassign(List<TopicPast> topics) throws Exception {
        var moves = new HashMap<TopicPartition, Optional<NewPartitionReassignment>>();
        for (TopicPast topic : topics) {
            for (int i = 0; i < PARTITIONS; i++) {
                List<Integer> old = topic.replicas().get(i);
                int spare = IntStream.rangeClosed(1, 3).filter(id -> !old.contains(id)).findAny().orElseThrow();
                moves.put(new TopicPartition(topic.name(), i),
                        Optional.of(new NewPartitionReassignment(List.of(spare, old.getLast()))));
            }
        }
        cluster.admin().alterPartitionReassignments(moves).all().get();
        while (!cluster.admin().listPartitionReassignments().reassignments().get().isEmpty()) Await.pause();
    }

    /// The group and the queue go on where they were, so each has seen each record once.
    private void consumeAndWork() {
        assertEquals(expected(), readAsGroup("billing", consumed));
        try (var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", cluster.bootstrap(),
                "group.id", "workers"), new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(TOPICS);
            untilAllAreIn(worked, () -> {
                worker.poll(POLL).forEach(each -> worked.add(text(each)));
                worker.commitSync();
            });
        }
        assertEquals(expected(), worked);
    }

    private List<String> readAsGroup(String group, List<String> into) {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(), "group.id", group,
                "auto.offset.reset", "earliest", "isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(TOPICS);
            untilAllAreIn(into, () -> consumer.poll(POLL).forEach(each -> into.add(text(each))));
            consumer.commitSync();
        }
        return into;
    }

    private void untilAllAreIn(List<String> found, Runnable poll) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (found.size() < written.size() && System.nanoTime() < deadline) poll.run();
        found.sort(null);
        assertEquals(List.of(), expected().stream().filter(each -> !found.contains(each)).toList(), "missing");
    }

    private List<String> expected() {
        return written.entrySet().stream().map(Object::toString).sorted().toList();
    }

    private static String text(ConsumerRecord<String, String> record) {
        return place(record.topic(), record.partition(), record.offset()) + "=" + record.value();
    }

    private static String place(String topic, int partition, long offset) {
        return topic + "-" + partition + "@" + offset;
    }

    private void run(Object... words) {
        Site.Said said = Site.sayWith(Map.of("bootstrap.servers", cluster.bootstrap()), words);
        assertEquals(0, said.exit(), said::toString);
    }
}
