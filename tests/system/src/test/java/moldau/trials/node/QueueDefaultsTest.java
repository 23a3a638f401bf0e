package moldau.trials.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.broker.config.AccessSettings;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A queue in which nothing is set keeps every job until it is done or is a dead letter.
@Timeout(120)
@Tag("long")
class QueueDefaultsTest {
    private static final String JOBS = "jobs";
    private static final String GROUP = "workers";
    private static final String LETTERS = "dlq.workers";
    private static final String TOPIC_NAME = "errors.deadletterqueue.topic.name";
    private static final String ENABLE = "errors.deadletterqueue.group.enable";

    @TempDir
    Path home;
    private TestNode node;
    private Admin admin;

    @AfterEach
    void stop() {
        admin.close();
        node.close();
    }

    @Test
    void theFirstWorkerGetsTheCommittedJobsThatWereSentBeforeIt() throws Exception {
        start();
        try (var producer = producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            for (String each : List.of("one", "aborted", "two")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(JOBS, each)).get();
                if (each.equals("aborted")) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }

        assertEquals(List.of("one", "two"), work(GROUP, JOBS, 2, _ -> AcknowledgeType.ACCEPT));
        assertFalse(admin.listTopics().names().get().contains(LETTERS));
    }

    @Test
    void aJobThatKeepsFailingBacksOffAndBecomesADeadLetter() throws Exception {
        start("log.cleanup.policy", "compact");
        set(GROUP, "share.delivery.count.limit", "3");
        String job = "x".repeat(1_048_400);
        send(JOBS, List.of(job));
        long beganNanos = System.nanoTime();

        work(GROUP, JOBS, 3, _ -> AcknowledgeType.RELEASE);

        assertTrue(System.nanoTime() - beganNanos > Duration.ofSeconds(3).toNanos());
        assertTrue(List.of("0 " + job).equals(letters(LETTERS, 1)), "the letter has the whole job");
        assertEquals("" + Duration.ofDays(30).toMillis(), setting(ConfigResource.Type.TOPIC, LETTERS, "retention.ms"));
        assertTrue(moldau("group", "describe", GROUP).contains("1 dead letter in " + LETTERS));
        Path file = Files.writeString(home.resolve("a.yaml"), "topics: {jobs: {settings: {cleanup.policy: delete}}}");
        assertTrue(moldau("apply", "" + file, "--prune").contains(LETTERS + " is not pruned"));
    }

    @Test
    void lettersHaveJobsThatAreLargerThanTheFirstTopicsLimit() throws Exception {
        start();
        admin.createTopics(List.of(new NewTopic("scans", 1, (short) 1)
                .configs(Map.of("max.message.bytes", "10485760")))).all().get();
        String large = "x".repeat(3 << 20);
        try (var producer = producer(Map.of("max.request.size", "10485760", "compression.type", "gzip"))) {
            producer.send(new ProducerRecord<>(JOBS, large)).get();
        }
        try (var producer = producer(Map.of("max.request.size", "10485760"))) {
            producer.send(new ProducerRecord<>("scans", large)).get();
        }

        for (String topic : List.of(JOBS, "scans")) work(GROUP, topic, 1, _ -> AcknowledgeType.REJECT);

        assertTrue(List.of("0 " + large, "0 " + large).equals(letters(LETTERS, 2)), "both letters have their jobs");
    }

    @Test
    void scatteredRejectionsEachGetOneLetter() throws Exception {
        start();
        send(JOBS, IntStream.range(0, 3_000).mapToObj(each -> "" + each).toList());

        work(GROUP, JOBS, 3_000, job -> job.offset() % 3 == 1 ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);

        awaitStart(GROUP, JOBS, 3_000);
        assertEquals(IntStream.range(0, 1_000).mapToObj(each -> (3 * each + 1) + " " + (3 * each + 1)).toList(),
                letters(LETTERS, 1_000));
    }

    @Test
    void aGroupWhoseNameIsTakenOrIllegalGetsATopicToo() throws Exception {
        start();
        admin.createTopics(List.of(new NewTopic("dlq.a.b", 1, (short) 1))).all().get();
        send(JOBS, List.of("bad"));

        for (String group : List.of("a.b", "a_b", "büro/post", "g".repeat(300))) {
            work(group, JOBS, 1, _ -> AcknowledgeType.REJECT);

            String topic = setting(ConfigResource.Type.GROUP, group, TOPIC_NAME);
            assertTrue(topic.matches("dlq\\..*-\\p{XDigit}{8}"), topic);
            assertEquals(List.of("0 bad"), letters(topic, 1));
        }
    }

    @Test
    void aGroupDoesNotCopyItsOwnDeadLetters() throws Exception {
        start();
        send(JOBS, List.of("bad"));
        work(GROUP, JOBS, 1, _ -> AcknowledgeType.REJECT);
        letters(LETTERS, 1);

        work(GROUP, LETTERS, 1, _ -> AcknowledgeType.REJECT);

        awaitStart(GROUP, LETTERS, 1);
        assertEquals(List.of("0 bad"), letters(LETTERS, 1));
    }

    @Test
    void jobsWaitWhileTheirTopicTakesNoDeadLetters() throws Exception {
        start("errors.deadletterqueue.auto.create.topics.enable", "false");
        send(JOBS, List.of("bad"));
        work(GROUP, JOBS, 1, _ -> AcknowledgeType.REJECT);
        assertTrue(moldau("group", "describe", GROUP).contains(LETTERS + " does not exist"));

        admin.createTopics(List.of(new NewTopic(LETTERS, 1, (short) 1).configs(Map.of(ENABLE, "true")))).all().get();

        assertEquals(List.of("0 bad"), letters(LETTERS, 1));
    }

    @Test
    void anEmptyNameDiscardsAsInKafka() throws Exception {
        start();
        set(GROUP, TOPIC_NAME, "");
        send(JOBS, List.of("bad"));

        work(GROUP, JOBS, 1, _ -> AcknowledgeType.REJECT);

        awaitStart(GROUP, JOBS, 1);
        assertFalse(admin.listTopics().names().get().contains(LETTERS));
    }

    @Test
    void aClusterAtTheFirstShareVersionHasDeadLettersToo() throws Exception {
        start();
        var first = new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        admin.updateFeatures(Map.of("share.version", first), new UpdateFeaturesOptions()).all().get();
        send(JOBS, List.of("bad"));

        work(GROUP, JOBS, 1, _ -> AcknowledgeType.REJECT);

        assertEquals(List.of("0 bad"), letters(LETTERS, 1));
        awaitStart(GROUP, JOBS, 1);
    }

    @Test
    void aJobWithoutAValidTimeBecomesADeadLetter() throws Exception {
        start();
        set(GROUP, "moldau.share.not.before.header", "at");
        long nowMs = System.currentTimeMillis();
        try (var producer = producer(Map.of())) {
            for (String time : List.of("tomorrow", "" + nowMs * 1_000, "" + nowMs)) {
                var job = new ProducerRecord<String, String>(JOBS, time);
                job.headers().add("at", time.getBytes(UTF_8));
                producer.send(job);
            }
        }

        assertEquals(List.of("" + nowMs), work(GROUP, JOBS, 1, _ -> AcknowledgeType.ACCEPT));
        assertEquals(List.of("0 tomorrow", "1 " + nowMs * 1_000), letters(LETTERS, 2));
    }

    @Test
    void aJobThatOutlivesItsTimeToLiveBecomesADeadLetterOnlyInANamedTopic() throws Exception {
        start();
        set("careful", TOPIC_NAME, "dlq.stale");
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>(JOBS, 0, 1L, null, "stale"));
            producer.send(new ProducerRecord<>(JOBS, "bad"));
        }

        for (String group : List.of(GROUP, "careful")) {
            set(group, "moldau.share.ttl.ms", "3600000");
            assertEquals(List.of("bad"), work(group, JOBS, 1, _ -> AcknowledgeType.REJECT));
            awaitStart(group, JOBS, 2);
        }

        assertEquals(List.of("1 bad"), letters(LETTERS, 1));
        assertEquals(List.of("0 stale", "1 bad"), letters("dlq.stale", 2));
    }

    @Test
    void aLetterHasItsJobOnlyIfAllItsReadersMayReadTheJob() throws Exception {
        start("authorizer.class.name", AccessSettings.STANDARD_AUTHORIZER, "super.users", "User:ANONYMOUS");
        allow("User:ann", AclOperation.READ, JOBS);
        allow("User:ann", AclOperation.READ, "dlq.");
        allow("User:eve", AclOperation.READ, "dlq.watched");
        set("watched-on-purpose", "errors.deadletterqueue.copy.record.enable", "true");
        send(JOBS, List.of("secret"));

        for (String group : List.of(GROUP, "watched", "watched-on-purpose")) {
            work(group, JOBS, 1, _ -> AcknowledgeType.REJECT);
        }

        assertEquals(List.of("0 secret"), letters(LETTERS, 1));
        assertEquals(List.of("0 null"), letters("dlq.watched", 1));
        assertEquals(List.of("0 secret"), letters("dlq.watched-on-purpose", 1));
    }

    @Test
    void eachLetterGoesByTheReadersOfItsOwnTopicAtItsOwnTime() throws Exception {
        start("authorizer.class.name", AccessSettings.STANDARD_AUTHORIZER, "super.users", "User:ANONYMOUS");
        admin.createTopics(List.of(new NewTopic("salaries", 1, (short) 1))).all().get();
        allow("User:eve", AclOperation.READ, JOBS);
        allow("User:eve", AclOperation.READ, "dlq.");

        for (String topic : List.of(JOBS, "salaries")) {
            send(topic, List.of("of " + topic));
            work(GROUP, topic, 1, _ -> AcknowledgeType.REJECT);
            awaitStart(GROUP, topic, 1);
        }
        admin.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.TOPIC, JOBS, PatternType.LITERAL),
                new AccessControlEntry("User:eve", "*", AclOperation.READ, AclPermissionType.DENY)))).all().get();
        send(JOBS, List.of("after the denial"));
        work(GROUP, JOBS, 1, _ -> AcknowledgeType.REJECT);

        assertEquals(List.of("0 of jobs", "0 null", "1 null"), letters(LETTERS, 3));
    }

    /// Without an ACL on the cluster, this producer has `ClusterAction`, as a broker does.
    @Test
    void aBrokerNeedsNoAclToWriteDeadLetters() throws Exception {
        start("authorizer.class.name", AccessSettings.STANDARD_AUTHORIZER, "allow.everyone.if.no.acl.found", "true");
        admin.createTopics(List.of(new NewTopic(LETTERS, 1, (short) 1).configs(Map.of(ENABLE, "true")),
                new NewTopic("dlq.other", 1, (short) 1))).all().get();
        allow("User:ANONYMOUS", AclOperation.DESCRIBE, "dlq.");

        try (var producer = producer(Map.of("enable.idempotence", "false"))) {
            assertEquals(0, producer.send(new ProducerRecord<>(LETTERS, "letter")).get().offset());
            assertInstanceOf(TopicAuthorizationException.class, assertThrows(ExecutionException.class,
                    () -> producer.send(new ProducerRecord<>("dlq.other", "letter")).get()).getCause());
        }
    }

    /// Starts a node with these keys and values, and creates the topic of the jobs.
    private void start(String... settings) throws Exception {
        var all = new HashMap<>(Map.of("share.coordinator.state.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
        for (int i = 0; i < settings.length; i += 2) all.put(settings[i], settings[i + 1]);
        node = TestNode.alone(home, all);
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
        admin.createTopics(List.of(new NewTopic(JOBS, 1, (short) 1).configs(Map.of("cleanup.policy", "delete"))))
                .all().get();
    }

    private void set(String group, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private String setting(ConfigResource.Type type, String name, String key) throws Exception {
        var resource = new ConfigResource(type, name);
        return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(key).value();
    }

    private void allow(String principal, AclOperation operation, String prefix) throws Exception {
        admin.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)))).all().get();
    }

    private KafkaProducer<String, String> producer(Map<String, String> own) {
        var settings = new HashMap<String, Object>(own);
        settings.put("bootstrap.servers", node.bootstrap());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private void send(String topic, List<String> values) {
        try (var producer = producer(Map.of("batch.size", "200"))) {
            values.forEach(each -> producer.send(new ProducerRecord<>(topic, each)));
        }
    }

    /// Returns the values of so many deliveries to a new worker.
    private List<String> work(
            String group, String topic, int count, Function<ConsumerRecord<String, String>, AcknowledgeType> result) {
        var values = new ArrayList<String>();
        try (var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", node.bootstrap(), "group.id", group,
                "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 50),
                new StringDeserializer(), new StringDeserializer())) {
            for (worker.subscribe(List.of(topic)); values.size() < count; worker.commitSync()) {
                for (var each : worker.poll(Duration.ofMillis(100))) {
                    worker.acknowledge(each, result.apply(each));
                    values.add(each.value());
                }
            }
        }
        return values;
    }

    private void awaitStart(String group, String topic, long offset) throws Exception {
        while (admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group).get().get(new TopicPartition(topic, 0)).startOffset() < offset) {
            Thread.sleep(10);
        }
    }

    /// Waits for so many dead letters, and returns all that there are, each as its job's offset and its value.
    private List<String> letters(String topic, int count) throws Exception {
        while (!admin.listTopics().names().get().contains(topic)) Thread.sleep(10);
        var letters = new ArrayList<String>();
        var partition = new TopicPartition(topic, 0);
        try (var reader = new KafkaConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50),
                new StringDeserializer(), new StringDeserializer())) {
            reader.assign(List.of(partition));
            while (letters.size() < Math.max(count, reader.endOffsets(List.of(partition)).get(partition))) {
                for (var each : reader.poll(Duration.ofMillis(100))) {
                    byte[] offset = each.headers().lastHeader("__dlq.errors.offset").value();
                    letters.add(new String(offset, UTF_8) + " " + each.value());
                }
            }
        }
        return letters;
    }

    private String moldau(String... words) {
        var out = new ByteArrayOutputStream();
        var to = new PrintStream(out, true, UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), to, to, Map.of(), false, false, false);
        List<String> all = Stream.concat(Stream.of(words), Stream.of("-b", node.bootstrap())).toList();
        assertEquals(0, Main.run(terminal, all), out::toString);
        return out.toString(UTF_8);
    }
}
