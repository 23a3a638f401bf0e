package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import moldau.base.metrics.Reading;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.AlterConfigOp;
import moldau.client.admin.ConfigEntry;
import moldau.client.admin.NewTopic;
import moldau.client.admin.RecordsToDelete;
import moldau.client.common.config.ConfigResource;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Many waiting jobs on a real node that has half a megabyte of memory for them.
@Timeout(120)
@Tag("long")
class WaitingJobsOnNodeTest {
    private static final long LONG_AGO_MS = 1_000_000_000_000L;
    private static final String NEXT_YEAR = Instant.now().plus(Duration.ofDays(365)).toString();

    @TempDir
    static Path home;
    private static TestNode node;
    private static Admin admin;

    @BeforeAll
    static void start() {
        node = TestNode.alone(home, Map.of("share.coordinator.state.topic.num.partitions", "2", "moldau.loops", "2",
                "moldau.share.memory.bytes", "500000", "group.share.assignment.interval.ms", "0",
                "transaction.state.log.num.partitions", "1",
                "group.share.min.heartbeat.interval.ms", "50", "group.share.heartbeat.interval.ms", "50"));
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void jobsWithRandomTimesAllComeAndNoneEarly() throws Exception {
        for (var outcome : new DelayedJobsBenchmark(node.bootstrap(), 60_000, 4, 2, 500, 1_500, 0).run()) {
            assertEquals(60_000, outcome.delivered());
            assertEquals(0, outcome.early());
        }
    }

    @Test
    void aFullQueueIsCountedAndGoesOnWhenItsJobsAreDeleted() throws Exception {
        create("purged", 1, "moldau.share.not.before.header=at", "moldau.share.order.by.key=true");
        send(10_000, key -> waiting(new ProducerRecord<>("purged", 0, "key " + key, "later")));
        send(10_000, key -> new ProducerRecord<>("purged", 0, "key " + key, "behind it"));
        try (var worker = worker("purged")) {
            while (partitionsAt("memory") == 0) assertTrue(worker.poll(Duration.ofMillis(50)).isEmpty());

            admin.deleteRecords(Map.of(new TopicPartition("purged", 0), RecordsToDelete.beforeOffset(20_000)))
                    .all().get();
            send(1, _ -> new ProducerRecord<>("purged", 0, "key 7", "new"));

            assertEquals(List.of("new"), take(worker));
        }
    }

    /// Under new settings the unfinished jobs are read again, as they are by a new leader.
    @Test
    void aJobThatIsHeldAndDeletedIsNotLookedForInTheLog() throws Exception {
        create("held", 1);
        try (var holder = worker("held"); var other = worker("held")) {
            send(1, _ -> new ProducerRecord<>("held", 0, null, "held"));
            assertEquals(List.of("held"), take(holder));
            admin.deleteRecords(Map.of(new TopicPartition("held", 0), RecordsToDelete.beforeOffset(1))).all().get();
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "held"), List.of(
                    new AlterConfigOp(new ConfigEntry("moldau.share.not.before.header", "at"),
                            AlterConfigOp.OpType.SET)))).all().get();

            send(1, _ -> new ProducerRecord<>("held", 0, null, "next"));

            assertEquals(List.of("next"), take(other));
            holder.commitSync().values().forEach(failure -> assertTrue(failure.isEmpty(), failure::toString));
        }
    }

    @Test
    void aQueueThatIsFullOfRetriesGoesOnWhenTheyAreDeleted() throws Exception {
        create("failing", 1, "moldau.share.retry.backoff.ms=3600000");
        send(13_000, _ -> new ProducerRecord<>("failing", 0, null, "fails"));
        try (var worker = worker("failing", Map.of("share.acknowledgement.mode", "explicit"))) {
            while (partitionsAt("retries") == 0) {
                worker.poll(Duration.ofMillis(50)).forEach(job -> worker.acknowledge(job, AcknowledgeType.RELEASE));
            }
            worker.commitSync();

            admin.deleteRecords(Map.of(new TopicPartition("failing", 0), RecordsToDelete.beforeOffset(13_000)))
                    .all().get();
            send(1, _ -> new ProducerRecord<>("failing", 0, null, "new"));

            // The last jobs may have been on their way to the worker when they were deleted.
            for (boolean hasCome = false; !hasCome; ) {
                for (var job : worker.poll(Duration.ofMillis(50))) {
                    hasCome |= job.value().equals("new");
                    worker.acknowledge(job, AcknowledgeType.RELEASE);
                }
            }
        }
    }

    @Test
    void aWorkerThatCommitsAfterEachPollGetsJobsOfBothPartitions() throws Exception {
        create("turns", 2);
        send(20_000, job -> new ProducerRecord<>("turns", job % 2, null, "of " + job % 2));
        try (var worker = worker("turns")) {
            var firsts = new ArrayList<String>();
            while (firsts.stream().distinct().count() < 2) firsts.add(take(worker).getFirst());
            firsts.clear();
            while (firsts.size() < 6) {
                firsts.add(take(worker).getFirst());
                worker.commitSync();
            }

            assertEquals(3, firsts.stream().filter("of 0"::equals).count(), firsts::toString);
        }
    }

    private static double partitionsAt(String limit) {
        return node.vitals().readings().all().entrySet().stream()
                .filter(each -> each.getKey().name().equals("PartitionsAtLimit"))
                .mapToDouble(each -> ((Reading.Value) each.getValue().get(List.of("limit", limit))).value()).sum();
    }

    /// In each round one job more comes than the worker takes, so some partition gets only the rest of each fetch.
    @Test
    void whatABusyWorkerLeavesIsSpreadOverAllPartitions() throws Exception {
        int partitions = 20;
        create("busy", partitions);
        try (var worker = worker("busy", Map.of("share.acquire.mode", "record_limit", "max.poll.records", partitions));
                var producer = producer()) {
            send(partitions, job -> new ProducerRecord<>("busy", job, null, "first"));
            for (int taken = 0; taken < partitions; ) taken += take(worker).size();
            int[] waiting = new int[partitions];
            for (int round = 0, sent = 0; round < 10 * partitions; round++) {
                for (int job = 0; job <= partitions; job++, sent++) {
                    producer.send(new ProducerRecord<>("busy", sent % partitions, null, "" + sent % partitions));
                    waiting[sent % partitions]++;
                }
                producer.flush();
                for (String partition : take(worker)) waiting[Integer.parseInt(partition)]--;
            }

            var spread = Arrays.stream(waiting).summaryStatistics();
            assertTrue(spread.getMax() <= 2.5 * spread.getAverage(), Arrays.toString(waiting));
        }
    }

    @Test
    void overdueJobsComeByTheirTimesAsTheyWereSentAndAreReadOnce() throws Exception {
        create("overdue", 1, "moldau.share.not.before.header=at");
        long sentMs = System.currentTimeMillis();
        send(200, job -> due(new ProducerRecord<>("overdue", 0, sentMs + job, "key " + job, "" + job), 200 - job));
        long readBefore = DelayedJobsTest.bytesRead(node);
        try (var worker = worker("overdue")) {
            for (int job = 199; job >= 0; ) {
                for (var each : worker.poll(Duration.ofSeconds(10))) {
                    assertEquals(List.of((long) job, sentMs + job, "key " + job, "" + job,
                                    "" + (LONG_AGO_MS + 200 - job)),
                            List.of(each.offset(), each.timestamp(), each.key(), each.value(),
                                    new String(each.headers().lastHeader("at").value(), StandardCharsets.UTF_8)));
                    job--;
                }
            }
        }
        assertReadAtMostTwice("overdue", readBefore);
    }

    @Test
    void jobsBehindOneKeyAreNotReadForEachTurn() throws Exception {
        create("serial", 1, "moldau.share.order.by.key=true");
        send(100, job -> new ProducerRecord<>("serial", 0, "key", "" + job));
        long readBefore = DelayedJobsTest.bytesRead(node);
        try (var worker = worker("serial")) {
            for (int job = 0; job < 100; job++) assertEquals(List.of("" + job), take(worker));
        }
        assertReadAtMostTwice("serial", readBefore);
    }

    private static void assertReadAtMostTwice(String topic, long readBefore) throws Exception {
        long read = DelayedJobsTest.bytesRead(node) - readBefore;
        assertTrue(0 < read && read <= 2 * DelayedJobsTest.logBytes(home, topic), read + " bytes");
    }

    @Test
    void theCopyOfAnAbortedJobIsDroppedWhenTheGroupAsksForCommittedOnes() throws Exception {
        create("aborted", 1, "moldau.share.not.before.header=at", "share.isolation.level=read_uncommitted");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node.bootstrap(), "transactional.id", "aborted"),
                new StringSerializer(), new StringSerializer()); var worker = worker("aborted")) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int job = 0; job < 50; job++) producer.send(due(new ProducerRecord<>("aborted", "aborted"), 1 + job));
            producer.flush();
            producer.abortTransaction();
            send(1, _ -> due(new ProducerRecord<>("aborted", "last"), 100));
            assertEquals(List.of("aborted"), take(worker));

            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "aborted"), List.of(
                    new AlterConfigOp(new ConfigEntry("share.isolation.level", "read_committed"),
                            AlterConfigOp.OpType.SET)))).all().get();

            // The worker may have fetched one job ahead.
            assertTrue(take(worker).contains("last") || take(worker).contains("last"));
        }
    }

    /// A topic, and a group of the same name that begins at its first record.
    private static void create(String name, int partitions, String... settings) throws Exception {
        var changes = Stream.concat(Stream.of("share.auto.offset.reset=earliest"), Stream.of(settings))
                .map(text -> text.split("="))
                .map(pair -> new AlterConfigOp(new ConfigEntry(pair[0], pair[1]), AlterConfigOp.OpType.SET)).toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes)).all().get();
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
    }

    private static ProducerRecord<String, String> waiting(ProducerRecord<String, String> job) {
        job.headers().add("at", NEXT_YEAR.getBytes(StandardCharsets.UTF_8));
        return job;
    }

    private static ProducerRecord<String, String> due(ProducerRecord<String, String> job, long afterMs) {
        job.headers().add("at", Long.toString(LONG_AGO_MS + afterMs).getBytes(StandardCharsets.UTF_8));
        return job;
    }

    /// It sends when it is flushed or closed, or when a batch is full.
    private static KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", node.bootstrap(), "linger.ms", 10_000),
                new StringSerializer(), new StringSerializer());
    }

    private static void send(int count, IntFunction<ProducerRecord<String, String>> jobs) {
        try (var producer = producer()) {
            for (int job = 0; job < count; job++) producer.send(jobs.apply(job));
        }
    }

    /// A worker that takes one job at a time.
    private static KafkaShareConsumer<String, String> worker(String name) {
        return worker(name, Map.of("share.acquire.mode", "record_limit", "max.poll.records", 1));
    }

    private static KafkaShareConsumer<String, String> worker(String name, Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", node.bootstrap(), "group.id", name, "fetch.max.wait.ms", 50));
        var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(name));
        return worker;
    }

    private static List<String> take(KafkaShareConsumer<String, String> worker) {
        var taken = new ArrayList<String>();
        while (taken.isEmpty()) worker.poll(Duration.ofSeconds(10)).forEach(each -> taken.add(each.value()));
        return taken;
    }
}
