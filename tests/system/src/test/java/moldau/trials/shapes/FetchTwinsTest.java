package moldau.trials.shapes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import moldau.broker.metadata.Format;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Writes a random log with overlapping transactions, and compares whole fetch responses for it: first Moldau serves
/// the directory, and then Apache Kafka. `-Dfetches.seed=SEED` draws another log.
@Tag("long")
@Tag("slow")
@Tag("mixed")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FetchTwinsTest {
    private static final long SEED = Long.getLong("fetches.seed", 1);
    private static final String TOPIC = "payments";
    private static final String BACKLOG = "clicks";
    private static final int WRITERS = 6;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path home;

    private static NodeProcess node;
    private static List<String> committed;

    /// @param version 11 is the last that KafkaJS speaks
    private record Question(short version, long offset, int bytes, boolean committedOnly) {}

    @BeforeAll
    static void write() throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        node = NodeProcess.both(NodeProcess.Make.MOLDAU, 1, ports, home, Format.Quorum.None.FIXED,
                Map.of("controller.quorum.voters", "1@127.0.0.1:" + ports[1]));
        for (String each : List.of("offsets.topic.num.partitions", "offsets.topic.replication.factor",
                "transaction.state.log.num.partitions", "transaction.state.log.replication.factor",
                "transaction.state.log.min.isr")) {
            node.with(each, "1");
        }
        node.with("group.initial.rebalance.delay.ms", "0").start();
        try (var admin = org.apache.kafka.clients.admin.Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(BACKLOG, 3, (short) 1),
                    new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("segment.bytes", "1048576")))).all().get();
        }
        committed = writeTransactions(new Random(SEED));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1)
    void kafkaJsGetsExactlyTheCommittedRecords(@TempDir Path scratch) throws Exception {
        for (int bytes : new int[] {9_000, 1 << 20}) {
            assertEquals(committed, ForeignReader.KAFKAJS.read(node.bootstrap(), bytes, List.of(TOPIC), scratch),
                    "seed " + SEED + ", fetches of " + bytes + " bytes");
        }
    }

    /// The fetches may wait for longer than the client does, so one that waits fails the test.
    @Test
    @Order(2)
    void aFullResponseDoesNotWaitForItsMinimum() throws Exception {
        try (var producer = producer(Map.of()); ClusterAdmin admin = admin()) {
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>(BACKLOG, i % 3, "key", "x".repeat(1_000))).get();
            }
            var partitions = IntStream.range(0, 3).mapToObj(each ->
                    FetchRequest.Partition.DEFAULT.withPartition(each).withPartitionMaxBytes(4_000)).toList();
            // With the larger limit, the room that two partitions leave is too small for a batch of the third.
            for (int maxBytes : new int[] {8_000, 8_500}) {
                var response = send(admin, (short) 12, FetchRequest.DEFAULT.withMinBytes(1 << 20)
                        .withMaxBytes(maxBytes).withMaxWaitMs(600_000)
                        .withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic(BACKLOG).withPartitions(partitions))));
                assertTrue(response.responses().getFirst().partitions().getFirst().records().hasRemaining());
            }
        }
    }

    @Test
    @Order(3)
    void bothBrokersGiveTheSameResponses() {
        var random = new Random(SEED);
        long end;
        try (ClusterAdmin admin = admin()) {
            end = endOffset(admin);
        }
        List<Question> questions = IntStream.range(0, 600).mapToObj(_ -> new Question(
                (short) random.nextInt(4, 13), random.nextLong(end + 3), 1 << random.nextInt(4, 21),
                random.nextInt(4) > 0)).toList();
        List<FetchResponse.Partition> ours = ask(questions);
        node.stop();
        node.become(NodeProcess.Make.APACHE);
        node.start();
        List<FetchResponse.Partition> apaches = ask(questions);
        for (int i = 0; i < questions.size(); i++) {
            String where = "seed " + SEED + ", " + questions.get(i);
            assertEquals(withoutLatitude(apaches.get(i)), withoutLatitude(ours.get(i)), where);
            // Each broker ends the list at the next entry of its index, and an entry can name several batches.
            List<FetchResponse.AbortedTxn> listed = ours.get(i).abortedTransactions();
            if (listed != null) {
                assertTrue(listed.size() <= apaches.get(i).abortedTransactions().size() + 2, where + ": " + listed);
            }
        }
    }

    /// Leaves out what a broker may choose: the piece of a last batch, the order of the aborted transactions, and
    /// those of them that have nothing in the response.
    private static FetchResponse.Partition withoutLatitude(FetchResponse.Partition row) {
        var met = new ArrayList<FetchResponse.AbortedTxn>();
        var batches = new Batches().over(row.records());
        while (batches.next()) {
            Batch batch = batches.batch();
            if (row.abortedTransactions() == null) continue;
            row.abortedTransactions().stream().filter(each -> each.producerId() == batch.producerId()
                    && each.firstOffset() <= batch.lastOffset() && !met.contains(each)).forEach(met::add);
        }
        met.sort(Comparator.comparingLong(FetchResponse.AbortedTxn::firstOffset));
        return row.withRecords(row.records().duplicate().limit(batches.position()))
                .withAbortedTransactions(row.abortedTransactions() == null ? null : met);
    }

    private static List<FetchResponse.Partition> ask(List<Question> questions) {
        try (ClusterAdmin admin = admin()) {
            // This waits until the partition has its leader.
            endOffset(admin);
            return questions.stream().map(each -> {
                var partition = FetchRequest.Partition.DEFAULT.withFetchOffset(each.offset)
                        .withPartitionMaxBytes(each.bytes);
                var topic = FetchRequest.Topic.DEFAULT.withTopic(TOPIC).withPartitions(List.of(partition));
                return send(admin, each.version, FetchRequest.DEFAULT.withTopics(List.of(topic))
                        .withIsolationLevel((byte) (each.committedOnly ? 1 : 0)))
                        .responses().getFirst().partitions().getFirst();
            }).toList();
        }
    }

    /// Returns the committed records as [ForeignReader#read] does. The log ends with an open transaction.
    private static List<String> writeTransactions(Random random) throws Exception {
        var kept = new ArrayList<Long>();
        var open = new HashMap<KafkaProducer<String, String>, List<Long>>();
        List<KafkaProducer<String, String>> writers = IntStream.range(0, WRITERS).mapToObj(each ->
                producer(Map.of("transactional.id", "till-" + each, "transaction.timeout.ms", 900_000))).toList();
        try (var plain = producer(Map.of())) {
            writers.forEach(KafkaProducer::initTransactions);
            for (int step = 0; step < 500 || !open.isEmpty(); step++) {
                // The first writers act rarely, so that their transactions span many others.
                var writer = writers.get(Math.max(random.nextInt(WRITERS), random.nextInt(WRITERS)));
                if (open.containsKey(writer) && (step >= 500 || random.nextInt(3) == 0)) {
                    List<Long> offsets = open.remove(writer);
                    if (random.nextInt(3) > 0) {
                        writer.abortTransaction();
                    } else {
                        writer.commitTransaction();
                        kept.addAll(offsets);
                    }
                } else if (step >= 500 || random.nextInt(5) == 0) {
                    kept.add(write(plain, "key", random));
                } else {
                    if (open.putIfAbsent(writer, new ArrayList<>()) == null) writer.beginTransaction();
                    open.get(writer).add(write(writer, "key", random));
                }
            }
            var lines = new ArrayList<>(kept.stream().sorted().map(each -> TOPIC + " " + each + " key").toList());
            lines.add(TOPIC + " " + write(plain, RandomLog.LAST, random) + " " + RandomLog.LAST);
            writers.getFirst().beginTransaction();
            write(writers.getFirst(), "key", random);
            return lines;
        } finally {
            writers.forEach(KafkaProducer::close);
        }
    }

    private static long write(KafkaProducer<String, String> producer, String key, Random random) throws Exception {
        return producer.send(new ProducerRecord<>(TOPIC, key, "x".repeat(random.nextInt(8_000)))).get().offset();
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", node.bootstrap(), "linger.ms", 0));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static ClusterAdmin admin() {
        return ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
    }

    private static long endOffset(ClusterAdmin admin) {
        var partition = new TopicPartition(TOPIC, 0);
        return admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
    }

    private static FetchResponse send(ClusterAdmin admin, short version, FetchRequest request) {
        var links = admin.links();
        return (FetchResponse) links.await(links.ask(links.bootstrap().getFirst(), request, version));
    }
}
