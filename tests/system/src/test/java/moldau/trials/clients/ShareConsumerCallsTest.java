package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.AlterConfigOp;
import moldau.client.admin.ConfigEntry;
import moldau.client.admin.ListShareGroupOffsetsSpec;
import moldau.client.admin.NewTopic;
import moldau.client.admin.RecordsToDelete;
import moldau.client.admin.SharePartitionOffsetInfo;
import moldau.client.common.TopicIdPartition;
import moldau.client.common.Uuid;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.ConfigResource;
import moldau.client.common.errors.GroupMaxSizeReachedException;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.InvalidTopicException;
import moldau.client.common.errors.RecordDeserializationException;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.errors.UnknownTopicIdException;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.test.Moldau;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Our share consumer on a node: what each call sends, returns and throws.
@Timeout(120)
@Tag("long")
@Tag("libraries")
@Tag("moldau.broker.share")
class ShareConsumerCallsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration SHORT = Duration.ofMillis(150);

    @TempDir
    static Path home;
    private static TestNode node;
    private static Admin admin;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start() {
        node = TestNode.alone(home, Map.of("share.coordinator.state.topic.num.partitions", "2", "group.share.max.size",
                "2",
                "group.share.min.record.lock.duration.ms", "1000", "group.share.assignment.interval.ms", "0",
                "auto.create.topics.enable", "false"));
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
        producer = new KafkaProducer<>(Map.of("bootstrap.servers", node.bootstrap(), "linger.ms", 10_000),
                new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop() {
        producer.close();
        admin.close();
        node.close();
    }

    @Test
    void implicitlyAPollAcceptsTheOneBeforeAndCloseDoesNot() throws Exception {
        Uuid id = queue("implicit", "a");
        var heard = new ArrayList<Object>();
        try (var worker = worker("implicit")) {
            worker.setAcknowledgementCommitCallback((offsets, failure) -> {
                heard.add(failure == null ? offsets : failure);
                heard.add(assertThrows(IllegalStateException.class, worker::commitAsync).getClass());
            });
            assertEquals(Optional.empty(), worker.acquisitionLockTimeoutMs());
            ConsumerRecord<String, String> first = worker.poll(LONG).iterator().next();
            assertEquals(Optional.of(30_000), worker.acquisitionLockTimeoutMs());
            assertThrows(IllegalStateException.class, () -> worker.acknowledge(first));
            send("implicit", "b");
            assertEquals("b#1", shown(worker.poll(LONG)));
        }
        assertEquals(
                List.of(Map.of(new TopicIdPartition(id, 0, "implicit"), Set.of(0L)), IllegalStateException.class),
                        heard);
        try (var next = worker("implicit")) {
            assertEquals("b#2", shown(next.poll(LONG)));
            assertEquals(Map.of(new TopicIdPartition(id, 0, "implicit"), Optional.empty()), next.commitSync());
            assertEquals(Map.of(), next.commitSync());
        }
        assertEquals(new SharePartitionOffsetInfo(2, Optional.of(0), Optional.of(0L)), progress("implicit"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "zstd"})
    void aBacklogArrivesOnceAndWithinTheBudget(String codec) throws Exception {
        int count = 100;
        int budgetBytes = 4 << 20;
        String value = "x".repeat(200_000);
        queue(codec);
        try (var large = new KafkaProducer<>(Map.of("bootstrap.servers", node.bootstrap(), "compression.type", codec,
                "batch.size", 900_000, "linger.ms", 10_000), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < count; i++) large.send(new ProducerRecord<>(codec, value));
        }
        try (var worker = worker(codec, "fetch.max.bytes", String.valueOf(budgetBytes))) {
            for (long next = 0; next < count; ) {
                var records = worker.poll(LONG);
                assertTrue((records.count() - 1) * value.length() < budgetBytes / 2, records.count() + " records");
                for (var each : records) {
                    assertEquals(next++, each.offset());
                    assertEquals(Optional.of((short) 1), each.deliveryCount());
                }
            }
            worker.commitSync();
        }
        assertEquals(count, progress(codec).startOffset());
    }

    @Test
    void aCallbackCannotCloseEvenWhileTheWorkerCloses() throws Exception {
        queue("closing", "a");
        var heard = new ArrayList<IllegalStateException>();
        var worker = worker("closing", "share.acknowledgement.mode", "explicit");
        try (worker) {
            worker.setAcknowledgementCommitCallback(
                    (_, _) -> heard.add(assertThrows(IllegalStateException.class, worker::close)));
            worker.poll(LONG).forEach(worker::acknowledge);
        }
        assertEquals(1, heard.size());
        worker.close();
    }

    @Test
    void explicitlyEveryRecordNeedsAWordAndHasOne() throws Exception {
        queue("explicit", "a", "b", "c");
        try (var worker = worker("explicit", "share.acknowledgement.mode", "explicit")) {
            var records = worker.poll(LONG).records(new TopicPartition("explicit", 0));
            worker.acknowledge(records.get(0), AcknowledgeType.REJECT);
            worker.acknowledge(records.get(0), AcknowledgeType.RELEASE);
            worker.acknowledge(records.get(2));
            worker.commitAsync();
            assertThrows(IllegalStateException.class, () -> worker.acknowledge(records.get(2)));
            assertThrows(IllegalStateException.class,
                    () -> worker.acknowledge("explicit", 0, 1, AcknowledgeType.ACCEPT));
            assertThrows(IllegalStateException.class, () -> worker.poll(LONG));
            worker.acknowledge(records.get(1), AcknowledgeType.REJECT);
            assertEquals("a#2", shown(worker.poll(LONG)));
            assertEquals(Optional.of(1L), progress("explicit").lag());
        }
    }

    @Test
    void whatCannotBeDeserializedComesAgainUntilItIsRejected() throws Exception {
        queue("poison", "a", "bad", "c");
        Deserializer<String> picky = (_, bytes) -> {
            if (bytes.length > 1) throw new SerializationException("too long");
            return new String(bytes, StandardCharsets.UTF_8);
        };
        try (var worker = new KafkaShareConsumer<>(
                settings("poison", "share.acknowledgement.mode", "explicit"), new StringDeserializer(), picky)) {
            worker.subscribe(List.of("poison"));
            assertEquals("a#1", accepted(worker));
            assertEquals(1, assertThrows(RecordDeserializationException.class, () -> worker.poll(LONG)).offset());
            assertEquals("c#1", accepted(worker));
            assertEquals(1, assertThrows(RecordDeserializationException.class, () -> worker.poll(LONG)).offset());
            assertThrows(IllegalStateException.class, () -> worker.acknowledge("poison", 0, 2, AcknowledgeType.REJECT));
            worker.acknowledge("poison", 0, 1, AcknowledgeType.REJECT);
            worker.commitSync();
            assertEquals(3, progress("poison").startOffset());
        }
    }

    /// The node's clock leaps, so that the lock can be long enough for any pause of this machine.
    @Test
    void aRenewedRecordStaysWithItsWorkerBeyondItsFirstLock() throws Exception {
        try (var own = Moldau.builder().topic("long", 1).setting("group.share.record.lock.duration.ms", 60_000)
                .setting("group.share.session.timeout.ms", 600_000)
                .setting("group.share.max.session.timeout.ms", 600_000).start()) {
            Map<String, Object> cluster = Map.of("bootstrap.servers", own.bootstrapServers());
            try (Admin its = Admin.create(cluster);
                    var writer = new KafkaProducer<>(cluster, new StringSerializer(), new StringSerializer())) {
                set(its, "long", "share.auto.offset.reset", "earliest");
                writer.send(new ProducerRecord<>("long", "a"));
            }
            try (var worker = worker("long", "bootstrap.servers", own.bootstrapServers(),
                    "share.acknowledgement.mode", "explicit")) {
                ConsumerRecords<String, String> records = worker.poll(LONG);
                for (int leaps = 0; leaps < 3; leaps++) {
                    own.clock().advance(Duration.ofSeconds(25));
                    records.forEach(each -> worker.acknowledge(each, AcknowledgeType.RENEW));
                    do {
                        records = worker.poll(SHORT);
                    } while (records.isEmpty());
                    assertEquals("a#1", shown(records));
                }
                records.forEach(worker::acknowledge);
                assertEquals(List.of(Optional.empty()), List.copyOf(worker.commitSync().values()));
            }
        }
    }

    @Test
    void thePollThatRenewsReturnsNothingAndTheNextOneTellsOfTheNewLock() throws Exception {
        queue("renewed", "a");
        set("renewed", "share.record.lock.duration.ms", "40000");
        try (var worker = worker("renewed", "share.acknowledgement.mode", "explicit")) {
            worker.poll(LONG).forEach(each -> worker.acknowledge(each, AcknowledgeType.RENEW));
            set("renewed", "share.record.lock.duration.ms", "50000");
            assertTrue(worker.poll(LONG).isEmpty());
            ConsumerRecords<String, String> again = worker.poll(LONG);
            assertEquals("a#1", shown(again));

            set("renewed", "share.record.lock.duration.ms", "60000");
            for (int before; (before = worker.acquisitionLockTimeoutMs().orElseThrow()) != 60_000; ) {
                again.forEach(each -> worker.acknowledge(each, AcknowledgeType.RENEW));
                worker.commitSync();
                assertEquals(Optional.of(before), worker.acquisitionLockTimeoutMs());
                assertEquals("a#1", shown(worker.poll(LONG)));
            }
        }
    }

    @Test
    void whatIsRenewedInSeveralCommitsComesAgainInOnePollAndInOrder() throws Exception {
        queue("singly", "a", "b", "c");
        try (var worker = worker("singly", "share.acknowledgement.mode", "explicit")) {
            for (var each : worker.poll(LONG).records(new TopicPartition("singly", 0)).reversed()) {
                worker.acknowledge(each, AcknowledgeType.RENEW);
                worker.commitSync();
            }
            ConsumerRecords<String, String> again = worker.poll(LONG);
            assertEquals("a#1 b#1 c#1", shown(again));
            again.forEach(worker::acknowledge);
            worker.commitSync();
            assertEquals(3, progress("singly").startOffset());
        }
    }

    @Test
    void aLastDeliverySharesItsPollWithNoRecordOfAnotherPartition() throws Exception {
        set("lethal", "moldau.share.retry.backoff.ms", "0");
        set("lethal", "share.delivery.count.limit", "3");
        admin.createTopics(List.of(new NewTopic("lethal", 3, (short) 1))).all().get();
        for (int each = 0; each < 3; each++) producer.send(new ProducerRecord<>("lethal", each, null, "p" + each));
        producer.flush();

        var lastPolls = new ArrayList<String>();
        try (var worker = worker("lethal", "share.acknowledgement.mode", "explicit")) {
            for (int deliveries = 0; deliveries < 9; worker.commitSync()) {
                ConsumerRecords<String, String> jobs = worker.poll(LONG);
                deliveries += jobs.count();
                if (shown(jobs).contains("#3")) lastPolls.add(shown(jobs));
                jobs.forEach(each -> worker.acknowledge(each, AcknowledgeType.RELEASE));
            }
        }

        assertEquals(List.of("p0#3", "p1#3", "p2#3"), lastPolls.stream().sorted().toList());
    }

    @Test
    void twoWorkersShareABatchIfTheNumberIsALimitAndAThirdIsOneTooMany() throws Exception {
        queue("exact", "a", "b", "c", "d", "e");
        try (var one = worker("exact", "share.acquire.mode", "record_limit", "max.poll.records", "2");
                var two = worker("exact", "max.poll.records", "1"); var three = worker("exact")) {
            assertEquals("a#1 b#1", shown(one.poll(LONG)));
            assertEquals("c#1 d#1 e#1", shown(two.poll(LONG)));
            assertThrows(GroupMaxSizeReachedException.class, () -> three.poll(LONG));
            assertEquals(2, admin.describeShareGroups(List.of("exact")).all().get().get("exact").members().size());
            one.unsubscribe();
            assertEquals("a#2 b#2", shown(two.poll(LONG)));
        }
    }

    @Test
    void recordsDeletedUnderAGroupArePassedOverAndATopicThatIsGoneIsSaid() throws Exception {
        queue("gone", "a", "b", "c");
        admin.deleteRecords(Map.of(new TopicPartition("gone", 0), RecordsToDelete.beforeOffset(2))).all().get();
        try (var worker = worker("gone")) {
            assertEquals("c#1", shown(worker.poll(LONG)));
            admin.deleteTopics(List.of("gone")).all().get();
            assertInstanceOf(UnknownTopicIdException.class,
                    worker.commitSync().values().iterator().next().orElseThrow());
            assertTrue(worker.poll(SHORT).isEmpty());
        }
    }

    @Test
    void whatIsWrongIsThrown() {
        assertThrows(ConfigException.class, () -> worker("wrong", "auto.offset.reset", "earliest"));
        try (var worker = worker("wrong")) {
            worker.wakeup();
            assertThrows(WakeupException.class, () -> worker.poll(LONG));
            Thread.currentThread().interrupt();
            assertThrows(InterruptException.class, () -> worker.poll(LONG));
            assertTrue(Thread.interrupted());
            worker.subscribe(List.of("no name"));
            assertEquals(Set.of("no name"),
                    assertThrows(InvalidTopicException.class, () -> worker.poll(LONG)).invalidTopics());
            worker.subscribe(List.of());
            assertThrows(IllegalStateException.class, () -> worker.poll(LONG));
        }
    }

    @Test
    void theCommandTakesNoMoreThanItPrints() throws Exception {
        queue("lines", "a", "b", "c");
        assertEquals("a\n", moldau("consume", "lines", "--share", "people", "--from-beginning", "-n", "1"));
        assertTrue(moldau("group", "describe", "people").startsWith("people: Empty, members 0, lag 2, share group"));
        try (var plain = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()))) {
            assertEquals(1, plain.shareOffsets().starts("people").get(new TopicPartition("lines", 0)).offset());
        }
        assertEquals("b\nc\n", moldau("consume", "lines", "--share", "people", "--from-beginning", "--exit"));
        moldau("group", "reset", "people", "--to", "-1", "--yes");
        assertEquals("c\n", moldau("consume", "lines", "--share", "people", "--exit"));
        assertEquals("deleted people\n", moldau("group", "delete", "people", "--yes"));
    }

    private static String moldau(String... words) {
        var out = new ByteArrayOutputStream();
        var to = new PrintStream(out, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), to, to, Map.of(), false,
                false, false);
        assertEquals(0, Main.run(terminal,
                Stream.concat(Stream.of(words), Stream.of("-b", node.bootstrap())).toList()),
                out::toString);
        return out.toString(StandardCharsets.UTF_8);
    }

    /// A topic with one batch, and a group of the same name that has no backoff and no dead letters.
    private static Uuid queue(String name, String... values) throws Exception {
        set(name, "moldau.share.retry.backoff.ms", "0");
        set(name, "errors.deadletterqueue.topic.name", "");
        Uuid id = admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).topicId(name).get();
        send(name, values);
        return id;
    }

    private static void set(String group, String key, String value) throws Exception {
        set(admin, group, key, value);
    }

    private static void set(Admin by, String group, String key, String value) throws Exception {
        by.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private static void send(String topic, String... values) {
        for (String each : values) producer.send(new ProducerRecord<>(topic, each));
        producer.flush();
    }

    private static Map<String, Object> settings(String group, String... more) {
        var all = new HashMap<String, Object>(
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", group, "fetch.max.wait.ms", 50));
        for (int i = 0; i < more.length; i += 2) all.put(more[i], more[i + 1]);
        return all;
    }

    private static KafkaShareConsumer<String, String> worker(String name, String... more) {
        var worker = new KafkaShareConsumer<>(settings(name, more), new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(name));
        return worker;
    }

    private static String accepted(KafkaShareConsumer<String, String> worker) {
        ConsumerRecords<String, String> records = worker.poll(LONG);
        records.forEach(worker::acknowledge);
        return shown(records);
    }

    private static String shown(ConsumerRecords<String, String> records) {
        var all = new StringJoiner(" ");
        records.forEach(each -> all.add(each.value() + "#" + each.deliveryCount().orElseThrow()));
        return all.toString();
    }

    private static SharePartitionOffsetInfo progress(String name) throws Exception {
        return admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(name).get().get(new TopicPartition(name, 0));
    }
}
