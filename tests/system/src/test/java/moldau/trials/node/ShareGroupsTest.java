package moldau.trials.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/// Share groups as Apache Kafka's own share consumer and admin client find them.
@Timeout(120)
@Tag("long")
class ShareGroupsTest {
    @TempDir
    static Path home;
    private static TestNode node;
    private static Admin admin;

    @BeforeAll
    static void start() {
        node = TestNode.alone(home, Map.of("share.coordinator.state.topic.num.partitions", "3", "moldau.loops", "2",
                "group.share.min.record.lock.duration.ms", "1000", "transaction.state.log.num.partitions", "1",
                "default.replication.factor", "2"));
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void whatIsReleasedComesAgainAndWhatIsGivenUpBecomesADeadLetter() throws Exception {
        create("jobs", 1, "share.delivery.count.limit=2", "errors.deadletterqueue.topic.name=dlq.jobs",
                "errors.deadletterqueue.copy.record.enable=true");
        admin.createTopics(List.of(new NewTopic("dlq.jobs", 1, (short) 1)
                .configs(Map.of("errors.deadletterqueue.group.enable", "true")))).all().get();
        send("jobs", "good", "bad", "stubborn");

        try (var worker = worker("jobs")) {
            List<ConsumerRecord<String, String>> first = take(worker);
            assertEquals(List.of("good#1", "bad#1", "stubborn#1"), shown(first));
            worker.acknowledge(first.get(0), AcknowledgeType.ACCEPT);
            worker.acknowledge(first.get(1), AcknowledgeType.REJECT);
            worker.acknowledge(first.get(2), AcknowledgeType.RELEASE);
            List<ConsumerRecord<String, String>> second = take(worker);
            assertEquals(List.of("stubborn#2"), shown(second));
            worker.acknowledge(second.getFirst(), AcknowledgeType.RELEASE);
            assertEquals(List.of(Optional.empty()), List.copyOf(worker.commitSync().values()));
        }

        var letters = new ArrayList<String>();
        try (var reader = new KafkaConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50),
                new StringDeserializer(), new StringDeserializer())) {
            reader.assign(List.of(new TopicPartition("dlq.jobs", 0)));
            while (letters.size() < 2) {
                for (var each : reader.poll(Duration.ofMillis(100))) {
                    letters.add(each.value() + " " + header(each, "offset") + " " + header(each, "delivery.count"));
                }
            }
        }
        assertEquals(List.of("bad 1 1", "stubborn 2 2"), letters);
        while (progress("jobs").startOffset() < 3) Thread.sleep(10);
        assertEquals(Optional.of(0L), progress("jobs").lag());
    }

    @Test
    void deadLettersThatDoNotFitIntoOneSegmentAreWrittenInSmallerBatches() throws Exception {
        create("bulky", 1, "errors.deadletterqueue.topic.name=dlq.small",
                "errors.deadletterqueue.copy.record.enable=true");
        admin.createTopics(List.of(new NewTopic("dlq.small", 1, (short) 1).configs(
                Map.of("errors.deadletterqueue.group.enable", "true", "internal.segment.bytes", "2000")))).all().get();
        send("bulky", "a".repeat(900), "b".repeat(900), "c".repeat(900), "d".repeat(5000));
        try (var worker = worker("bulky")) {
            for (int rejected = 0; rejected < 4; worker.commitSync()) {
                for (var each : take(worker)) {
                    worker.acknowledge(each, AcknowledgeType.REJECT);
                    rejected++;
                }
            }
        }

        while (progress("bulky").startOffset() < 4) Thread.sleep(10);
        var letters = new TopicPartition("dlq.small", 0);
        assertEquals(4, admin.listOffsets(Map.of(letters, OffsetSpec.latest())).all().get().get(letters).offset());
    }

    @Test
    void deadLettersThatWaitGoToTheTopicThatTheGroupNamesInstead() throws Exception {
        // One node cannot make this topic with two replicas, so its letters wait.
        create("stuck", 1, "errors.deadletterqueue.topic.name=dlq.never");
        admin.createTopics(List.of(new NewTopic("dlq.instead", 1, (short) 1)
                .configs(Map.of("errors.deadletterqueue.group.enable", "true")))).all().get();
        send("stuck", "bad");
        try (var worker = worker("stuck")) {
            worker.acknowledge(take(worker).getFirst(), AcknowledgeType.REJECT);
            worker.commitSync();
        }
        assertEquals(0, progress("stuck").startOffset());

        set("stuck", "errors.deadletterqueue.topic.name=dlq.instead");

        while (progress("stuck").startOffset() < 1) Thread.sleep(10);
        var letters = new TopicPartition("dlq.instead", 0);
        assertEquals(1, admin.listOffsets(Map.of(letters, OffsetSpec.latest())).all().get().get(letters).offset());
    }

    @Test
    void aReleasedRecordWaitsLongerEachTimeAlsoForAnotherWorker() throws Exception {
        create("retried", 1, "moldau.share.retry.backoff.ms=300");
        send("retried", "job");
        long releasedNanos = System.nanoTime();
        for (long delayMs : new long[] {0, 300, 600}) {
            try (var worker = worker("retried")) {
                ConsumerRecord<String, String> job = take(worker).getFirst();
                assertTrue(System.nanoTime() - releasedNanos >= (delayMs - 1) * 1_000_000, "within " + delayMs + " ms");
                releasedNanos = System.nanoTime();
                worker.acknowledge(job, AcknowledgeType.RELEASE);
            }
        }
    }

    @Test
    void recordsWaitForTheirTimeAndTheirKeyAndExpire() throws Exception {
        create("planned", 1, "moldau.share.not.before.header=at", "moldau.share.order.by.key=true",
                "moldau.share.ttl.ms=3600000", "errors.deadletterqueue.topic.name=");
        long soonMs = System.currentTimeMillis() + 1_500;
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", node.bootstrap()),
                new StringSerializer(), new StringSerializer())) {
            producer.send(job("c", "next year", null, Instant.now().plus(Duration.ofDays(365)).toString()));
            producer.send(job("c", "behind it", null, null));
            producer.send(job("a", "a1", null, null));
            producer.send(job("a", "a2", null, "" + soonMs));
            producer.send(job("b", "stale", 1L, null));
            producer.send(job("b", "b1", null, "0"));
            producer.send(job("a", "a3", null, null));
        }
        var seen = new ArrayList<String>();
        try (var worker = worker("planned")) {
            while (seen.size() < 4) {
                List<ConsumerRecord<String, String>> some = take(worker);
                assertEquals(some.size(), some.stream().map(ConsumerRecord::key).distinct().count());
                assertTrue(!shown(some).contains("a2#1") || System.currentTimeMillis() >= soonMs, "a2 came early");
                some.forEach(worker::acknowledge);
                seen.addAll(shown(some));
            }
            worker.commitSync();
        }
        assertEquals(List.of("a1#1", "b1#1", "a2#1", "a3#1"), seen);
        assertEquals(Optional.of(2L), progress("planned").lag());
    }

    private static ProducerRecord<String, String> job(String key, String value, Long timestampMs, String notBefore) {
        var record = new ProducerRecord<>("planned", 0, timestampMs, key, value);
        if (notBefore != null) record.headers().add("at", notBefore.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    @Test
    void jobsOfOneKeyComeOneByOneOutOfALargeBatch() throws Exception {
        create("hot", 1, "moldau.share.order.by.key=true");
        String padding = " ".repeat(4_000);
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "linger.ms", 60_000, "batch.size", 1_000_000),
                new StringSerializer(), new StringSerializer())) {
            for (int job = 0; job < 60; job++) producer.send(new ProducerRecord<>("hot", 0, "k", job + padding));
        }
        try (var worker = worker("hot")) {
            for (int job = 0; job < 60; job++) {
                List<ConsumerRecord<String, String>> some = take(worker);
                assertEquals(List.of(job + padding + "#1"), shown(some));
                worker.acknowledge(some.getFirst());
            }
        }
    }

    @Test
    void aLockThatRunsOutGivesTheRecordToAnother() throws Exception {
        create("slow", 1, "share.record.lock.duration.ms=1000");
        send("slow", "job");
        try (var sleeper = worker("slow"); var other = worker("slow")) {
            ConsumerRecord<String, String> held = take(sleeper).getFirst();
            assertEquals(List.of("job#2"), shown(take(other)));
            sleeper.acknowledge(held);
            assertEquals("InvalidRecordStateException",
                    sleeper.commitSync().values().iterator().next().orElseThrow().getClass().getSimpleName());
        }
    }

    @Test
    void readCommittedPassesOverWhatWasAborted() throws Exception {
        create("bills", 1, "share.isolation.level=read_committed");
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", "b"),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (String each : List.of("one", "aborted", "two")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("bills", each)).get();
                if (each.equals("aborted")) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
        var seen = new ArrayList<String>();
        try (var worker = worker("bills")) {
            while (seen.size() < 2) {
                List<ConsumerRecord<String, String>> some = take(worker);
                some.forEach(worker::acknowledge);
                seen.addAll(shown(some));
            }
            while (progress("bills").startOffset() < 6) worker.poll(Duration.ofMillis(50));
        }
        assertEquals(List.of("one#1", "two#1"), seen);

        // Our client, one offset at a time: so it gets answers with nothing but a marker.
        set("ours", "share.auto.offset.reset=earliest", "share.isolation.level=read_committed");
        var text = new moldau.client.common.serialization.StringDeserializer();
        var ours = new ArrayList<String>();
        try (var worker = new moldau.client.consumer.KafkaShareConsumer<>(Map.<String, Object>of(
                "bootstrap.servers", node.bootstrap(), "group.id", "ours", "fetch.max.wait.ms", 50,
                "share.acquire.mode", "record_limit", "max.poll.records", 1), text, text)) {
            worker.subscribe(List.of("bills"));
            for (SharePartitionOffsetInfo at = null; at == null || at.startOffset() < 6; ) {
                worker.poll(Duration.ofMillis(50)).forEach(each -> ours.add(each.value()));
                at = progress("ours", "bills");
            }
        }
        assertEquals(List.of("one", "two"), ours);
    }

    @Test
    void anEmptyGroupCanBeMovedAndDeleted() throws Exception {
        create("mail", 3);
        send("mail", "a", "b", "c");
        var first = new TopicPartition("mail", 0);
        try (var worker = worker("mail")) {
            take(worker).forEach(worker::acknowledge);
            worker.commitSync();
            var group = admin.describeShareGroups(List.of("mail")).all().get().get("mail");
            assertEquals(3, group.members().iterator().next().assignment().topicPartitions().size());
            assertInstanceOf(GroupNotEmptyException.class, assertThrows(ExecutionException.class,
                    () -> admin.deleteShareGroups(List.of("mail")).all().get()).getCause());
        }
        admin.alterShareGroupOffsets("mail", Map.of(first, 2L)).all().get();
        assertEquals(Optional.of(1L), progress("mail").lag());
        try (var worker = worker("mail")) {
            assertEquals(List.of("c#1"), shown(take(worker)));
        }
        admin.deleteShareGroups(List.of("mail")).all().get();
        assertTrue(admin.listGroups().all().get().stream().noneMatch(group -> group.groupId().equals("mail")));
        try (var worker = worker("mail")) {
            assertEquals(List.of("a#1", "b#1", "c#1"), shown(take(worker)));
        }
        admin.deleteShareGroupOffsets("mail", Set.of("mail")).all().get();
        assertNull(progress("mail"));
    }

    @Test
    void aGroupThatIsMadeAgainOrMovedInheritsNothingFromALeaderThatStillHasWork() throws Exception {
        // The letters wait for ever, so the leader never lets go of what it remembers.
        create("again", 1, "errors.deadletterqueue.topic.name=dlq.never");
        send("again", "a", "b");
        assertEquals(List.of("a#1", "b#1"), rejectLast("again"));
        send("again", "c");

        admin.deleteShareGroups(List.of("again")).all().get();
        assertEquals(List.of("a#1", "b#1", "c#1"), rejectLast("again"));
        send("again", "d");

        admin.alterShareGroupOffsets("again", Map.of(new TopicPartition("again", 0), 1L)).all().get();
        assertEquals(List.of("b#1", "c#1", "d#1"), rejectLast("again"));
    }

    /// What a new worker is given first. It accepts all of that but the last.
    private static List<String> rejectLast(String name) {
        try (var worker = worker(name)) {
            List<ConsumerRecord<String, String>> taken = take(worker);
            taken.forEach(worker::acknowledge);
            worker.acknowledge(taken.getLast(), AcknowledgeType.REJECT);
            worker.commitSync();
            return shown(taken);
        }
    }

    /// A topic, and a group of the same name that begins at its first record.
    private static void create(String name, int partitions, String... settings) throws Exception {
        set(name, Stream.concat(Stream.of("share.auto.offset.reset=earliest"), Stream.of(settings))
                .toArray(String[]::new));
        admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
    }

    private static void set(String name, String... settings) throws Exception {
        var changes = Stream.of(settings).map(text -> text.split("=", 2))
                .map(pair -> new AlterConfigOp(new ConfigEntry(pair[0], pair[1]), AlterConfigOp.OpType.SET)).toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes)).all().get();
    }

    private static void send(String topic, String... values) {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (String each : values) producer.send(new ProducerRecord<>(topic, 0, null, each));
        }
    }

    private static KafkaShareConsumer<String, String> worker(String name) {
        var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", node.bootstrap(), "group.id", name,
                "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 50),
                new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(name));
        return worker;
    }

    private static List<ConsumerRecord<String, String>> take(KafkaShareConsumer<String, String> worker) {
        var taken = new ArrayList<ConsumerRecord<String, String>>();
        while (taken.isEmpty()) worker.poll(Duration.ofSeconds(10)).forEach(taken::add);
        return taken;
    }

    private static List<String> shown(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(each -> each.value() + "#" + each.deliveryCount().orElseThrow()).toList();
    }

    private static String header(ConsumerRecord<String, String> letter, String name) {
        return new String(letter.headers().lastHeader("__dlq.errors." + name).value(), StandardCharsets.UTF_8);
    }

    private static SharePartitionOffsetInfo progress(String name) throws Exception {
        return progress(name, name);
    }

    private static SharePartitionOffsetInfo progress(String group, String topic) throws Exception {
        return admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group).get().get(new TopicPartition(topic, 0));
    }
}
