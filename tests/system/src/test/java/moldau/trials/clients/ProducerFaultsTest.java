package moldau.trials.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.management.ObjectName;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.ClusterResource;
import moldau.client.common.ClusterResourceListener;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.InvalidProducerEpochException;
import moldau.client.common.errors.RecordTooLargeException;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.BufferExhaustedException;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.Partitioner;
import moldau.client.producer.ProducerInterceptor;
import moldau.client.producer.ProducerRecord;
import moldau.client.producer.RecordMetadata;
import moldau.trials.kit.TestNode;
import moldau.wire.Errors;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.UpdateFeaturesResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What goes wrong for our producer on a real node, and what it tells of itself. Each test has a topic of its own.
@Tag("long")
@Tag("libraries")
class ProducerFaultsTest {
    /// Takes no record of more than 900 bytes.
    private static final String NARROW = "narrow";
    private static final String WIDE = "x".repeat(2_000);
    private static final List<String> HEARD = new CopyOnWriteArrayList<>();

    @TempDir
    static Path home;

    private static TestNode node;
    private static ClusterAdmin admin;

    @BeforeAll
    static void start() {
        node = TestNode.alone(home, Map.of("auto.create.topics.enable", "false", "transaction.state.log.num.partitions",
                "1", "transaction.abort.timed.out.transaction.cleanup.interval.ms", "100"));
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
        admin.topics().create(new TopicSpec(NARROW, 1, (short) 1, Map.of("max.message.bytes", "900")), false);
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    @Test
    void ofFourHundredTransactionsWithARefusedRecordNoneIsCommitted() {
        String topic = topic("debits");
        try (var producer = transactional(topic, "linger.ms", 0)) {
            for (int i = 0; i < 400; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, "debit " + i));
                assertThrows(KafkaException.class, () -> {
                    producer.send(new ProducerRecord<>(NARROW, WIDE));
                    producer.commitTransaction();
                });
                producer.abortTransaction();
            }
            commit(producer, topic, "whole");
        }
        assertEquals(List.of("whole"), committed(topic, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void whatOnlyAFutureTellsStopsTheCommit(int version) {
        String topic = topic("futures-" + version);
        level(version);
        try (var producer = transactional(topic, "max.request.size", 10_000)) {
            dooms(producer, topic, new ProducerRecord<>(topic, WIDE.repeat(6)), RecordTooLargeException.class);
            dooms(producer, topic, new ProducerRecord<>(NARROW, WIDE), RecordTooLargeException.class);
            dooms(producer, topic, new ProducerRecord<>(topic, "serializer refuses"), RecordTooLargeException.class);
            dooms(producer, topic, new ProducerRecord<>("no such name", "x"), KafkaException.class);
            commit(producer, topic, "whole");
        } finally {
            level(2);
        }
        assertEquals(List.of("whole"), committed(topic, 1));
    }

    @Test
    void anUnknownTopicOrAFullBufferStopsTheCommit() throws Exception {
        String topic = topic("waits");
        var gate = new Semaphore(0);
        try (var producer = impatient(topic, "buffer.memory", 3_000)) {
            producer.beginTransaction();
            assertInstanceOf(TimeoutException.class, failure(producer.send(new ProducerRecord<>("nowhere", "x"))));
            assertDoomed(producer);

            producer.beginTransaction();
            var isHeld = new CompletableFuture<Void>();
            // While a callback holds the producer's thread, nothing makes room.
            producer.send(new ProducerRecord<>(topic, "first"), (_, _) -> {
                isHeld.complete(null);
                gate.acquireUninterruptibly();
            });
            isHeld.get();
            producer.send(new ProducerRecord<>(topic, WIDE));
            Future<RecordMetadata> crowded = producer.send(new ProducerRecord<>(topic, WIDE));
            gate.release();
            assertInstanceOf(BufferExhaustedException.class, failure(crowded));
            assertDoomed(producer);
            assertEquals(1.0, metric(producer, "producer-metrics", "buffer-exhausted-total"));
            assertEquals(3_000.0, metric(producer, "producer-metrics", "buffer-available-bytes"));
        }
        assertEquals(List.of(), committed(topic, 0));
    }

    @Test
    void aCommitThatTimedOutGoesOnAndCanOnlyBeRepeated() {
        String topic = topic("repeated");
        var gate = new Semaphore(0);
        try (var producer = impatient(topic, "linger.ms", 0)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "slow"), (_, _) -> gate.acquireUninterruptibly());
            try {
                assertThrows(TimeoutException.class, producer::commitTransaction);
            } finally {
                gate.release();
            }
            await(() -> state(topic).equals("CompleteCommit"));

            assertThrows(IllegalStateException.class, producer::abortTransaction);
            assertThrows(IllegalStateException.class, producer::beginTransaction);
            insist(producer::commitTransaction);
            producer.beginTransaction();
        }
        assertEquals(List.of("slow"), committed(topic, 1));
    }

    @Test
    void aProducerThatMayNotBlockClosesAllTheSame() {
        for (int i = 0; i < 5; i++) {
            var producer = producer("max.block.ms", 0);
            var record = record("nowhere", "x");
            assertInstanceOf(TimeoutException.class, failure(producer.send(record)));
            // It is as it was, for another try.
            record.headers().add("tries", new byte[] {2});
            producer.close();
            assertEquals(Map.of(), producer.metrics());
        }
    }

    @Test
    void whatSendThrowsLeavesTheTransactionAsItWas() {
        String topic = topic("thrown");
        HEARD.clear();
        try (var producer = transactional(topic, "partitioner.class", Picky.class, "interceptor.classes", Nosy.class)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "before"));
            producer.flush();
            assertThrows(SerializationException.class, () -> producer.send(record(topic, "serializer throws")));
            assertThrows(StackOverflowError.class, () -> producer.send(record(topic, "serializer breaks")));
            assertThrows(ArithmeticException.class, () -> producer.send(record(topic, "partitioner throws")));
            assertThrows(LinkageError.class, () -> producer.send(record(topic, "interceptor breaks")));
            producer.send(new ProducerRecord<>(topic, "after"), (_, _) -> {
                throw new AssertionError("a callback breaks");
            });
            producer.send(new ProducerRecord<>(topic, "last"), (_, _) -> HEARD.add("callback"));
            producer.commitTransaction();
        }
        assertEquals(List.of("before", "after", "last"), committed(topic, 3));
        assertEquals(List.of("producer-thrown", "written", "SerializationException", "ArithmeticException", "written",
                "written", "callback"), HEARD);
    }

    @Test
    void thePlainProducerCommitsNothingWithoutARecordThatItRefused() {
        String topic = topic("plain");
        try (var producer = Producer.open(Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", topic))) {
            producer.initTransactions();
            for (Event refused : List.of(event(topic, WIDE.repeat(600)), event(NARROW, WIDE),
                    new Event(topic, 9, Event.NOW, null, null, List.of()))) {
                producer.send(event(topic, "half"));
                producer.send(refused);
                assertThrows(Refused.class, producer::commitTransaction);
                producer.abortTransaction();
            }
            producer.send(event(topic, "one")).thenRun(() -> producer.send(event(topic, "from its callback")));
            producer.commitTransaction();
            producer.send(event(topic, "left open")).join();
        }
        assertEquals(List.of("one", "from its callback"), committed(topic, 2));
        await(() -> state(topic).equals("CompleteAbort"));
    }

    @Test
    void afterItsTransactionTimedOutAProducerAbortsAndGoesOn() {
        String topic = topic("tides");
        try (var producer = transactional(topic, "transaction.timeout.ms", 1_500)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "low"));
            producer.flush();
            await(() -> state(topic).equals("CompleteAbort"));
            producer.send(new ProducerRecord<>(topic, "late"));
            assertThrows(InvalidProducerEpochException.class, producer::commitTransaction);
            producer.abortTransaction();
            // On a busy machine the next one may time out, too.
            await(() -> {
                try {
                    commit(producer, topic, "high");
                    return true;
                } catch (KafkaException again) {
                    producer.abortTransaction();
                    return false;
                }
            });
        }
        assertEquals(List.of("high"), committed(topic, 1));
    }

    @Test
    void closeAbortsWhatIsOpen() {
        String topic = topic("left");
        try (var producer = transactional(topic, "transaction.timeout.ms", 600_000)) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "half"));
        }
        await(() -> state(topic).equals("CompleteAbort"));
    }

    @Test
    void flushWaitsForACallbackThatIsBeingCalled() throws Exception {
        String topic = topic("flushed");
        var gate = new Semaphore(0);
        var isCalled = new CompletableFuture<Throwable>();
        try (var producer = producer()) {
            producer.send(new ProducerRecord<>(topic, "x"), (_, _) -> {
                isCalled.complete(assertThrows(KafkaException.class, producer::flush));
                gate.acquireUninterruptibly();
            });
            isCalled.get(30, TimeUnit.SECONDS);
            Thread flusher = Thread.ofPlatform().start(producer::flush);
            await(() -> flusher.getState() == Thread.State.WAITING || !flusher.isAlive());
            boolean waits = flusher.isAlive();
            gate.release();
            assertTrue(waits);
        }
    }

    @Test
    void metricsHaveKafkasNamesAndAreBeans() throws Exception {
        String topic = topic("counted");
        var bean = new ObjectName("kafka.producer:type=producer-topic-metrics,client-id=counter,topic=" + topic);
        var server = ManagementFactory.getPlatformMBeanServer();
        try (var producer = producer("client.id", "counter", "compression.type", "lz4")) {
            assertEquals(Double.NaN, metric(producer, "producer-metrics", "request-latency-avg"));
            for (int i = 0; i < 10; i++) producer.send(new ProducerRecord<>(topic, WIDE));
            producer.send(new ProducerRecord<>(topic, WIDE.repeat(600)));
            producer.flush();

            assertEquals(10.0, metric(producer, "producer-metrics", "record-send-total"));
            assertEquals(1.0, metric(producer, "producer-metrics", "record-error-total"));
            assertTrue(metric(producer, "producer-metrics", "compression-rate-avg") < 0.2);
            assertTrue(metric(producer, "producer-metrics", "record-size-max") > WIDE.length());
            assertTrue(metric(producer, "producer-node-metrics", "request-latency-max") > 0);
            assertEquals(10.0, server.getAttribute(bean, "record-send-total"));
            assertNotNull(producer.clientInstanceId(Duration.ofSeconds(30)));
        }
        assertFalse(server.isRegistered(bean));
    }

    /// A partitioner and a serializer that fail as a record's value says.
    public static final class Picky implements Partitioner, Serializer<String>, ClusterResourceListener {
        private volatile String clusterId;

        @Override
        public void onUpdate(ClusterResource cluster) {
            clusterId = cluster.clusterId();
        }

        @Override
        public byte[] serialize(String topic, String value) {
            assertNotNull(clusterId, "a serializer hears of the cluster before its first record");
            return switch (value) {
                case "serializer refuses" -> throw new RecordTooLargeException("not this one");
                case "serializer throws" -> throw new SerializationException("not this one");
                case "serializer breaks" -> throw new StackOverflowError();
                default -> value.getBytes(UTF_8);
            };
        }

        @Override
        public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] bytes, Cluster cluster) {
            if (value.equals("partitioner throws")) throw new ArithmeticException();
            return 0;
        }

        @Override
        public void configure(Map<String, ?> configs) {
        }

        @Override
        public void close() {
        }
    }

    /// Notes what it hears, and breaks after each.
    public static final class Nosy implements ProducerInterceptor<String, String> {
        @Override
        public void configure(Map<String, ?> configs) {
            HEARD.add((String) configs.get("client.id"));
        }

        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            if (record.value().equals("interceptor breaks")) throw new LinkageError();
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception why) {
            HEARD.add(why == null ? "written" : why.getClass().getSimpleName());
            throw new AssertionError("an interceptor breaks");
        }

        @Override
        public void close() {
        }
    }

    private static void dooms(KafkaProducer<String, String> producer, String topic,
            ProducerRecord<String, String> record, Class<? extends Exception> expected) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, "half"));
        producer.flush();
        assertInstanceOf(expected, failure(producer.send(record)));
        assertDoomed(producer);
    }

    private static void assertDoomed(KafkaProducer<String, String> producer) {
        var thrown = assertThrows(KafkaException.class, producer::commitTransaction);
        assertFalse(thrown instanceof TimeoutException, "a time-out would ask for the commit to be repeated");
        insist(producer::abortTransaction);
    }

    private static Throwable failure(Future<RecordMetadata> future) {
        return assertThrows(ExecutionException.class, future::get).getCause();
    }

    private static void commit(KafkaProducer<String, String> producer, String topic, String value) {
        producer.beginTransaction();
        producer.send(record(topic, value));
        producer.commitTransaction();
    }

    private static ProducerRecord<String, String> record(String topic, String value) {
        return new ProducerRecord<>(topic, value);
    }

    private static Event event(String topic, String value) {
        return Event.of(topic, null, value.getBytes(UTF_8));
    }

    private static double metric(KafkaProducer<?, ?> producer, String group, String name) {
        return (double) producer.metrics().values().stream()
                .filter(each -> each.metricName().group().equals(group) && each.metricName().name().equals(name))
                .findFirst().orElseThrow().metricValue();
    }

    private static KafkaProducer<String, String> producer(Object... more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", node.bootstrap()));
        for (int i = 0; i < more.length; i += 2) settings.put((String) more[i], more[i + 1]);
        return new KafkaProducer<>(settings, new StringSerializer(), new Picky());
    }

    private static KafkaProducer<String, String> transactional(String id, Object... more) {
        var all = new ArrayList<>(List.of(more));
        all.addAll(List.of("transactional.id", id));
        var producer = producer(all.toArray());
        insist(producer::initTransactions);
        return producer;
    }

    /// One that waits for a moment only, and knows its topic by now.
    private static KafkaProducer<String, String> impatient(String topic, String setting, Object value) {
        var producer = transactional(topic, "max.block.ms", 300, setting, value);
        insist(() -> producer.partitionsFor(topic));
        return producer;
    }

    private static void insist(Runnable call) {
        await(() -> {
            try {
                call.run();
                return true;
            } catch (TimeoutException again) {
                return false;
            }
        });
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "not within a minute");
            admin.links().pause();
        }
    }

    private static String topic(String name) {
        admin.topics().create(new TopicSpec(name, 1, (short) 1, Map.of()), false);
        return name;
    }

    private static String state(String id) {
        return admin.transactions().describe(id).transaction().transactionState();
    }

    private static void level(int version) {
        var update = UpdateFeaturesRequest.FeatureUpdate.DEFAULT.withFeature("transaction.version")
                .withMaxVersionLevel((short) version).withUpgradeType((byte) (version == 2 ? 1 : 2));
        var request = UpdateFeaturesRequest.DEFAULT.withFeatureUpdates(List.of(update));
        assertEquals(Errors.NONE, admin.links().askAny(request, UpdateFeaturesResponse.class).errorCode());
    }

    /// @param count how many are waited for; all that can be read by then is returned
    private static List<String> committed(String topic, int count) {
        var partitions = List.of(new TopicPartition(topic, 0));
        var read = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", node.bootstrap(), "isolation.level",
                "read_committed", "fetch.max.wait.ms", 20), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            await(() -> {
                consumer.poll(Duration.ofMillis(20)).forEach(each -> read.add(each.value()));
                return read.size() >= count && consumer.position(partitions.getFirst())
                        >= consumer.endOffsets(partitions).get(partitions.getFirst());
            });
        }
        return read;
    }
}
