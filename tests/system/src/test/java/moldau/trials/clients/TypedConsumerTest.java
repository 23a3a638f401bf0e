package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.management.ObjectName;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.common.ClusterResource;
import moldau.client.common.ClusterResourceListener;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.InvalidConfigurationException;
import moldau.client.common.errors.InvalidTopicException;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.CloseOptions;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.consumer.CommitFailedException;
import moldau.client.consumer.ConsumerInterceptor;
import moldau.client.consumer.ConsumerRebalanceListener;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.CooperativeStickyAssignor;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The consumer under Kafka's names, on a node whose topic has ten records: how it ends, and what it tells of itself.
@Tag("long")
@Tag("libraries")
public class TypedConsumerTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final AtomicInteger GROUPS = new AtomicInteger();
    private static final List<String> INTERCEPTED = new CopyOnWriteArrayList<>();
    private static TestNode node;
    private static Admin admin;

    private final String group = "g" + GROUPS.incrementAndGet();

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        node = TestNode.alone(dir, Map.of());
        Map<String, Object> at = Map.of("bootstrap.servers", node.bootstrap());
        admin = Admin.create(at);
        admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(at, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 10; i++) producer.send(new ProducerRecord<>("t", "v" + i));
        }
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    private KafkaConsumer<String, String> open(String protocol, Object... more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", node.bootstrap(), "group.id", group,
                "group.protocol", protocol, "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        for (int i = 0; i < more.length; i += 2) settings.put((String) more[i], more[i + 1]);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private static void read(KafkaConsumer<String, String> consumer, int count) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (int read = 0; read < count;) {
            for (var _ : consumer.poll(Duration.ofMillis(100))) read++;
            assertTrue(System.nanoTime() < deadline, "read " + read);
        }
    }

    private static ConsumerRebalanceListener onRevoked(Runnable step) {
        return new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                step.run();
            }
        };
    }

    private long committed() throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(PARTITION).offset();
    }

    private int members() throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().size();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void noWakeupReachesIntoWhatCloseCalls(String protocol) throws Exception {
        var consumer = open(protocol);
        var seen = new ArrayList<Long>();
        consumer.subscribe(List.of("t"), onRevoked(() -> {
            consumer.wakeup();
            consumer.commitSync();
            seen.add(consumer.committed(Set.of(PARTITION)).get(PARTITION).offset());
            seen.add(consumer.endOffsets(Set.of(PARTITION)).get(PARTITION));
            consumer.seekToBeginning(Set.of(PARTITION));
            seen.add(consumer.position(PARTITION));
        }));
        read(consumer, 10);

        consumer.wakeup();
        consumer.close();

        assertEquals(List.of(10L, 10L, 0L), seen);
        assertEquals(0, members());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aListenerThatIsWokenInAPollGetsItsChanceToCommitInClose(String protocol) throws Exception {
        var consumer = open(protocol);
        var listener = onRevoked(() -> {
            consumer.wakeup();
            consumer.commitSync();
        });
        consumer.subscribe(List.of("t"), listener);
        read(consumer, 10);
        consumer.subscribe(List.of("another"), listener);

        assertThrows(WakeupException.class, () -> read(consumer, 1));
        consumer.close();

        assertEquals(10, committed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void closeCommitsAndLeavesThoughTheListenerFails(String protocol) throws Exception {
        var consumer = open(protocol, "enable.auto.commit", true);
        consumer.subscribe(List.of("t"), onRevoked(() -> {
            throw new ArithmeticException();
        }));
        read(consumer, 10);

        assertInstanceOf(ArithmeticException.class, assertThrows(KafkaException.class, consumer::close).getCause());

        assertEquals(10, committed());
        assertEquals(0, members());
        assertThrows(IllegalStateException.class, consumer::assignment);
    }

    @ParameterizedTest
    @CsvSource({"classic, false", "classic, true", "consumer, false"})
    void noRecordOfTheFormerTopicComesAfterSubscribe(String protocol, boolean byPattern) throws Exception {
        String topic = topicWithOneRecord();
        try (var consumer = openCooperative(protocol)) {
            if (byPattern) consumer.subscribe(Pattern.compile("t"));
            else consumer.subscribe(List.of("t"));
            read(consumer, 1);

            if (byPattern) consumer.subscribe(Pattern.compile(topic));
            else consumer.subscribe(List.of(topic));

            assertEquals(topic, pollUntil(consumer, records -> !records.isEmpty()).iterator().next().topic());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void commitsFromBeforeARebalanceAreTaken(String protocol) throws Exception {
        String topic = topicWithOneRecord();
        var told = new ArrayList<Exception>();
        try (var consumer = openCooperative(protocol)) {
            consumer.subscribe(List.of("t"));
            read(consumer, 1);
            for (int i = 1; i <= 1_000; i++) {
                consumer.commitAsync(Map.of(PARTITION, new OffsetAndMetadata(i)), (_, why) -> told.add(why));
            }

            consumer.subscribe(protocol.equals("classic") ? List.of("t", topic) : List.of(topic));
            pollUntil(consumer, _ -> told.size() == 1_000);
        }

        assertEquals(List.of(), told.stream().filter(Objects::nonNull).limit(1).toList());
        assertEquals(1_000, committed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void unsubscribeMakesNoAutomaticCommit(String protocol) throws Exception {
        try (var consumer = open(protocol, "enable.auto.commit", true, "auto.commit.interval.ms", 3_600_000)) {
            consumer.subscribe(List.of("t"));
            read(consumer, 10);
            consumer.unsubscribe();
        }
        assertEquals(Map.of(), admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void theConsumerForBytesCommitsWhenItUnsubscribes(String protocol) throws Exception {
        try (var consumer = moldau.client.Consumer.open(Map.of("bootstrap.servers", node.bootstrap(), "group.id", group,
                "group.protocol", protocol, "auto.offset.reset", "earliest", "auto.commit.interval.ms", "3600000"))) {
            consumer.subscribe(List.of("t"));
            var read = new AtomicInteger();
            TwinStage.await("all is read", 0, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(_ -> read.incrementAndGet());
                return read.get() == 10;
            });
            consumer.unsubscribe();
        }
        assertEquals(10, committed());
    }

    @Test
    void aConsumerThatHasLeftKeepsItsGenerationUntilItAssignsItself() {
        try (var consumer = open("classic")) {
            consumer.subscribe(List.of("t"));
            read(consumer, 1);
            var asMember = consumer.groupMetadata();

            consumer.unsubscribe();
            assertEquals(asMember, consumer.groupMetadata());
            consumer.assign(List.of(PARTITION));
            assertEquals(-1, consumer.groupMetadata().generationId());
        }
    }

    @Test
    void nextOffsetsPassAnAbortedTransaction() throws Exception {
        var partition = new TopicPartition(topicWithOneRecord(), 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", group);
        try (var consumer = open("classic", "isolation.level", "read_committed");
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            consumer.assign(List.of(partition));
            read(consumer, 1);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(partition.topic(), "aborted")).get();
            producer.abortTransaction();

            var moved = pollUntil(consumer, records -> !records.nextOffsets().isEmpty());

            assertTrue(moved.isEmpty());
            assertEquals(3, moved.nextOffsets().get(partition).offset());
        }
    }

    @Test
    void aCommitThatAWakeupEndsIsSentAndOneOfAnUnvalidatedPositionIsNot() throws Exception {
        try (var consumer = open("classic")) {
            consumer.subscribe(List.of("t"));
            read(consumer, 10);
            consumer.wakeup();
            assertThrows(WakeupException.class, consumer::commitSync);

            consumer.seek(PARTITION, new OffsetAndMetadata(500, Optional.of(0), ""));
            consumer.commitSync();

            pollUntil(consumer, _ -> consumer.committed(Set.of(PARTITION)).get(PARTITION) != null);
            assertEquals(10, committed());
        }
    }

    private String topicWithOneRecord() throws Exception {
        String topic = "of-" + group;
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        Map<String, Object> at = Map.of("bootstrap.servers", node.bootstrap());
        try (var producer = new KafkaProducer<>(at, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "v"));
        }
        return topic;
    }

    private KafkaConsumer<String, String> openCooperative(String protocol) {
        return protocol.equals("consumer") ? open(protocol, "max.poll.records", 1) : open(protocol,
                "max.poll.records", 1, "partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
    }

    private static ConsumerRecords<String, String> pollUntil(
            KafkaConsumer<String, String> consumer, Predicate<ConsumerRecords<String, String>> isLast) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (true) {
            var records = consumer.poll(Duration.ofMillis(100));
            if (isLast.test(records)) return records;
            assertTrue(System.nanoTime() < deadline, "polled for a minute");
        }
    }

    @Test
    void closeLeavesThoughTheThreadIsInterrupted() throws Exception {
        var consumer = open("classic");
        consumer.subscribe(List.of("t"));
        read(consumer, 10);

        Thread.currentThread().interrupt();
        assertThrows(InterruptException.class, consumer::close);

        assertTrue(Thread.interrupted());
        assertEquals(0, members());
    }

    @ParameterizedTest
    @CsvSource({"classic, , REMAIN_IN_GROUP, 1", "classic, one, DEFAULT, 1", "classic, one, LEAVE_GROUP, 0",
        "consumer, , REMAIN_IN_GROUP, 1", "consumer, one, DEFAULT, 1", "consumer, one, LEAVE_GROUP, 0"})
    void theGroupIsToldWhatTheOptionsSay(String protocol, String instance, GroupMembershipOperation how, int left)
            throws Exception {
        var consumer = open(protocol, "group.instance.id", instance);
        consumer.subscribe(List.of("t"), onRevoked(consumer::commitAsync));
        read(consumer, 10);

        consumer.close(CloseOptions.groupMembershipOperation(how));

        assertEquals(10, committed());
        assertEquals(left, members());
    }

    @Test
    void withoutAnAnswerCallsEndByWakeupAndCommitsFailAtClose() throws Exception {
        try (var silent = new ServerSocket(0, 8, InetAddress.getByName("127.0.0.1"))) {
            var consumer = open("consumer", "bootstrap.servers", "127.0.0.1:" + silent.getLocalPort());
            consumer.assign(List.of(PARTITION));
            var offsets = Map.of(PARTITION, new OffsetAndMetadata(1));
            var failures = new ArrayList<Exception>();
            consumer.commitAsync(offsets, (_, why) -> failures.add(why));
            for (Runnable call : List.<Runnable>of(() -> consumer.position(PARTITION),
                    () -> consumer.commitSync(offsets), () -> consumer.partitionsFor("t"))) {
                CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS).execute(consumer::wakeup);
                assertThrows(WakeupException.class, call::run);
            }

            consumer.close(Duration.ofMillis(50));

            assertEquals(1, failures.size());
            assertInstanceOf(CommitFailedException.class, failures.getFirst());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aTopicThatCannotExistIsNamed(String protocol) {
        try (var consumer = open(protocol)) {
            consumer.subscribe(List.of("no topic"));

            var invalid = assertThrows(InvalidTopicException.class, () -> read(consumer, 1));

            assertEquals(Set.of("no topic"), invalid.invalidTopics());
        }
    }

    @Test
    void committingByItselfNeedsAGroup() {
        assertThrows(InvalidConfigurationException.class,
                () -> open("classic", "group.id", null, "enable.auto.commit", true));
    }

    private static Object metric(KafkaConsumer<?, ?> consumer, String name, String group, String... tags) {
        var all = new HashMap<>(Map.of("client-id", "counted"));
        for (int i = 0; i < tags.length; i += 2) all.put(tags[i], tags[i + 1]);
        Metric metric = consumer.metrics().get(new MetricName(name, group, "", all));
        return metric == null ? null : metric.metricValue();
    }

    @Test
    void metricsHaveKafkasNamesAndGoWithTheirPartition() throws Exception {
        String fetching = "consumer-fetch-manager-metrics";
        String[] partition = {"topic", "t", "partition", "0"};
        var bean = new ObjectName("kafka.consumer:type=" + fetching + ",client-id=counted");
        try (var consumer = open("consumer", "client.id", "counted", "max.poll.records", 1)) {
            assertEquals(Double.NaN, metric(consumer, "records-lag-max", fetching));
            consumer.subscribe(List.of("t"));
            read(consumer, 4);
            consumer.commitSync();

            assertEquals(6.0, metric(consumer, "records-lag", fetching, partition));
            assertEquals(4.0, metric(consumer, "records-lead", fetching, partition));
            assertEquals(9.0, metric(consumer, "records-lag-max", fetching));
            assertEquals(4.0, metric(consumer, "records-consumed-total", fetching, "topic", "t"));
            assertEquals(4.0, ManagementFactory.getPlatformMBeanServer().getAttribute(bean, "records-consumed-total"));
            for (String each : List.of("commit-total", "rebalance-total", "assigned-partitions")) {
                assertEquals(1.0, metric(consumer, each, "consumer-coordinator-metrics"), each);
            }

            consumer.unsubscribe();
            assertNull(metric(consumer, "records-lag", fetching, partition));
        }
        assertFalse(ManagementFactory.getPlatformMBeanServer().isRegistered(bean));
    }

    /// Notes what it is told.
    public static final class NotingInterceptor
            implements ConsumerInterceptor<String, String>, ClusterResourceListener {
        @Override
        public void configure(Map<String, ?> settings) {
            INTERCEPTED.add(settings.get("client.id").toString().replaceAll("[0-9]+", "N"));
        }

        @Override
        public void onUpdate(ClusterResource cluster) {
            if (cluster.clusterId() != null) INTERCEPTED.add("cluster");
        }

        @Override
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) {
            INTERCEPTED.add("consumed");
            return records;
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            INTERCEPTED.add("committed " + offsets.get(PARTITION).offset());
        }

        @Override
        public void close() {
            INTERCEPTED.add("closed");
        }
    }

    @Test
    void anInterceptorIsToldOfTheClientTheClusterAndTheLastCommit() {
        try (var consumer = open(
                "classic", "interceptor.classes", NotingInterceptor.class.getName(), "enable.auto.commit", true,
                "auto.commit.interval.ms", 600_000)) {
            consumer.assign(List.of(PARTITION));
            read(consumer, 10);
        }

        assertEquals(List.of("consumer-gN-N", "cluster", "consumed", "committed 10", "closed"),
                INTERCEPTED.stream().distinct().toList());
    }
}
