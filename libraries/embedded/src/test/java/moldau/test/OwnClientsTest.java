package moldau.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.ListConsumerGroupOffsetsOptions;
import moldau.client.admin.ListConsumerGroupOffsetsSpec;
import moldau.client.common.ClusterResource;
import moldau.client.common.ClusterResourceListener;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.RecordTooLargeException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.UnknownTopicIdException;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.CommitFailedException;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.parallel.ParallelConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Moldau's clients against a real node, where a plug-in fails, a topic is replaced or a transaction is pending.
@Timeout(120)
@ExtendWith(MoldauExtension.class)
class OwnClientsTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    private Moldau node;

    @BeforeEach
    void createTopic(Moldau given) {
        node = given.createTopic("jobs", 1);
    }

    private Map<String, Object> settings(Object... more) {
        var all = new HashMap<String, Object>(Map.of("bootstrap.servers", node.bootstrapServers()));
        for (int i = 0; i < more.length; i += 2) all.put((String) more[i], more[i + 1]);
        return all;
    }

    private Map<String, Object> reading(String protocol) {
        return settings("group.id", "g", "group.protocol", protocol, "auto.offset.reset", "earliest",
                "enable.auto.commit", false, "allow.auto.create.topics", false);
    }

    private KafkaProducer<String, String> producer(Object... more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String protocol) {
        return new KafkaConsumer<>(reading(protocol), new StringDeserializer(), new StringDeserializer());
    }

    private void write(List<String> values) {
        try (var producer = producer()) {
            values.forEach(each -> producer.send(new ProducerRecord<>("jobs", each)));
        }
    }

    private static List<ConsumerRecord<String, String>> read(KafkaConsumer<String, String> consumer, int count) {
        var all = new ArrayList<ConsumerRecord<String, String>>();
        while (all.size() < count) consumer.poll(Duration.ofMillis(100)).forEach(all::add);
        return all;
    }

    private void replaceTopic() throws Exception {
        try (var admin = Admin.create(settings())) {
            admin.deleteTopics(List.of("jobs")).all().get();
        }
        node.createTopic("jobs", 1);
        write(IntStream.range(0, 6).mapToObj(i -> "new" + i).toList());
    }

    @Test
    void aBacklogWaitsCompressedThroughAnOutage() throws Exception {
        List<String> values = IntStream.range(0, 800).mapToObj(i -> i + "x".repeat(10_000)).toList();
        try (var producer = producer("compression.type", "zstd", "buffer.memory", 1 << 20);
                var _ = node.refuse(RequestKind.PRODUCE, "NOT_ENOUGH_REPLICAS")) {
            values.forEach(each -> producer.send(new ProducerRecord<>("jobs", each)));
        }
        try (var consumer = consumer("classic")) {
            consumer.assign(List.of(JOBS));
            assertEquals(values, read(consumer, values.size()).stream().map(ConsumerRecord::value).toList());
        }
    }

    @Test
    void anErrorOfACallbackFailsTheProducerAndEveryRecordGetsItsResult() throws Exception {
        var cause = new NoClassDefFoundError("of the callback");
        node.createTopic("held", 1);
        try (var producer = producer("linger.ms", 100_000, "batch.size", 1000)) {
            var held = producer.send(new ProducerRecord<>("held", "waits for its batch to fill"));
            var written = producer.send(new ProducerRecord<>("jobs", "x".repeat(2000)), (_, _) -> {
                throw cause;
            });
            assertEquals(0, written.get().offset());
            assertSame(cause, assertThrows(ExecutionException.class, held::get).getCause().getCause());
            assertSame(cause, assertThrows(KafkaException.class,
                    () -> producer.send(new ProducerRecord<>("jobs", "later"))).getCause());
        }
    }

    @Test
    void anErrorOfAListenerThatOnlyWatchesLosesNoRecord() throws Exception {
        var cause = new NoClassDefFoundError("of the listener");
        class Listening extends StringSerializer implements ClusterResourceListener {
            @Override
            public void onUpdate(ClusterResource cluster) {
                throw cause;
            }
        }
        try (var producer = new KafkaProducer<>(settings(), new Listening(), new StringSerializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("jobs", "one")).get().offset());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void offsetsOfADeletedTopicDoNotCountInItsSuccessor(String protocol) throws Exception {
        write(List.of("a", "b", "c"));
        try (var consumer = consumer(protocol)) {
            consumer.subscribe(List.of("jobs"));
            read(consumer, 3);
            replaceTopic();
            assertThrows(UnknownTopicIdException.class, consumer::commitSync);
            assertEquals(0, consumer.committed(Set.of(JOBS)).get(JOBS).offset());
            assertEquals("new0", read(consumer, 1).getFirst().value());
            consumer.commitSync(Map.of(JOBS, new OffsetAndMetadata(1)));
            assertEquals(1, consumer.committed(Set.of(JOBS)).get(JOBS).offset());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionDoesNotCommitOffsetsOfADeletedTopic(boolean hasSuccessor) throws Exception {
        write(List.of("a", "b", "c"));
        try (var consumer = consumer("classic"); var producer = producer("transactional.id", "x");
                var admin = Admin.create(settings())) {
            consumer.assign(List.of(JOBS));
            read(consumer, 3);
            ConsumerGroupMetadata member = consumer.groupMetadata();
            producer.initTransactions();
            producer.beginTransaction();
            if (hasSuccessor) replaceTopic();
            else admin.deleteTopics(List.of("jobs")).all().get();
            var refusal = assertThrows(KafkaException.class,
                    () -> producer.sendOffsetsToTransaction(Map.of(JOBS, new OffsetAndMetadata(3)), member));
            assertInstanceOf(UnknownTopicIdException.class, refusal.getCause());
            producer.abortTransaction();
            if (!hasSuccessor) return;
            assertNull(consumer.committed(Set.of(JOBS)).get(JOBS));
            assertEquals("new0", read(consumer, 1).getFirst().value());
            commitInTransaction(producer, member);
            assertEquals(1, consumer.committed(Set.of(JOBS)).get(JOBS).offset());
        }
    }

    private static void commitInTransaction(KafkaProducer<String, String> producer, ConsumerGroupMetadata member) {
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(Map.of(JOBS, new OffsetAndMetadata(1)), member);
        producer.commitTransaction();
    }

    /// With a second topic whose id the consumer does not know, the commit names both topics.
    @Test
    void aTransactionThatCommitsByNameChecksItsTopicFirst() throws Exception {
        write(List.of("a", "b", "c"));
        node.createTopic("other", 1);
        try (var consumer = consumer("classic"); var producer = producer("transactional.id", "x")) {
            consumer.assign(List.of(JOBS));
            read(consumer, 3);
            producer.initTransactions();
            producer.beginTransaction();
            replaceTopic();
            var offsets = Map.of(
                    JOBS, new OffsetAndMetadata(3), new TopicPartition("other", 0), new OffsetAndMetadata(0));
            var refusal = assertThrows(KafkaException.class,
                    () -> producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata()));
            assertInstanceOf(UnknownTopicIdException.class, refusal.getCause());
            producer.abortTransaction();
        }
    }

    @Test
    void clientsFailWhenAnotherClusterHasTakenTheAddressOfTheirs() throws Exception {
        try (var first = Moldau.builder().topic("jobs", 1).start();
                var producer = producer("bootstrap.servers", first.bootstrapServers());
                var consumer = new KafkaConsumer<>(settings("bootstrap.servers", first.bootstrapServers(),
                        "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>("jobs", "a")).get();
            consumer.assign(List.of(JOBS));
            read(consumer, 1);
            int port = Integer.parseInt(first.bootstrapServers().replaceAll(".*:", ""));
            first.stop();
            try (var _ = Moldau.builder().topic("jobs", 1).port(port).start()) {
                var unsent = assertThrows(ExecutionException.class,
                        () -> producer.send(new ProducerRecord<>("jobs", "b")).get());
                var unread = assertThrows(KafkaException.class, () -> read(consumer, 1));
                for (Exception each : List.of(unsent, unread)) {
                    assertTrue(each.getMessage().contains("has taken its address"), each.getMessage());
                }
            }
        }
    }

    @Test
    void aTransactionInAnotherClusterCommitsOffsetsByName() {
        write(List.of("a"));
        try (var other = Moldau.start().createTopic("jobs", 1); var consumer = consumer("classic");
                var producer = producer("transactional.id", "x", "bootstrap.servers", other.bootstrapServers());
                var there = new KafkaConsumer<>(settings("group.id", "g", "bootstrap.servers",
                        other.bootstrapServers()), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(JOBS));
            read(consumer, 1);
            producer.initTransactions();
            commitInTransaction(producer, consumer.groupMetadata());
            assertEquals(1, there.committed(Set.of(JOBS)).get(JOBS).offset());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aTransactionOfAMemberThatHasLeftFailsToCommit(String protocol) {
        write(List.of("a"));
        try (var consumer = consumer(protocol); var producer = producer("transactional.id", "x")) {
            consumer.subscribe(List.of("jobs"));
            read(consumer, 1);
            ConsumerGroupMetadata former = consumer.groupMetadata();
            producer.initTransactions();
            commitInTransaction(producer, former);
            consumer.unsubscribe();
            consumer.subscribe(List.of("jobs"));
            write(List.of("b"));
            read(consumer, 1);
            assertThrows(CommitFailedException.class, () -> commitInTransaction(producer, former));
        }
    }

    @Test
    void aRewindInADeletedTopicSkipsNothingOfItsSuccessor() throws Exception {
        write(List.of("a", "b", "c"));
        try (var consumer = consumer("classic")) {
            consumer.assign(List.of(JOBS));
            read(consumer, 3);
            consumer.pause(List.of(JOBS));
            consumer.seek(JOBS, 2);
            replaceTopic();
            consumer.resume(List.of(JOBS));
            assertEquals("new0", read(consumer, 1).getFirst().value());
            consumer.seek(JOBS, 1);
            assertEquals("new1", read(consumer, 1).getFirst().value());
        }
    }

    @Test
    void lateOffsetsOfADeletedTopicDoNotSkipWhatIsUnreadInItsSuccessor() throws Exception {
        write(IntStream.range(0, 9).mapToObj(i -> "old" + i).toList());
        try (var consumer = consumer("classic")) {
            consumer.assign(List.of(JOBS));
            read(consumer, 9);
            replaceTopic();
            read(consumer, 6);
            assertThrows(UnknownTopicIdException.class,
                    () -> consumer.commitSync(Map.of(JOBS, new OffsetAndMetadata(9))));
            consumer.seek(JOBS, 1);
            consumer.commitSync(Map.of(JOBS, new OffsetAndMetadata(6)));
            assertEquals(6, consumer.committed(Set.of(JOBS)).get(JOBS).offset());
        }
    }

    @Test
    void aPausedPartitionMovesToTheSuccessorWithTheOthers() throws Exception {
        var paused = new TopicPartition("two", 1);
        var running = new TopicPartition("two", 0);
        try (var consumer = consumer("classic"); var admin = Admin.create(settings())) {
            consumer.assign(List.of(running, paused));
            for (int round = 0; round < 2; round++) {
                if (round == 1) admin.deleteTopics(List.of("two")).all().get();
                node.createTopic("two", 2);
                try (var producer = producer()) {
                    for (int i = 0; i < 2; i++) producer.send(new ProducerRecord<>("two", i, "k", "v"));
                }
                read(consumer, 2 - round);
                consumer.pause(List.of(paused));
            }
            consumer.commitSync();
            assertEquals(1, consumer.committed(Set.of(running)).get(running).offset());
            assertEquals(0, consumer.position(paused));
        }
    }

    @Test
    void theFirstOffsetsOfAPendingTransactionAreWaitedFor() throws Exception {
        try (var producer = producer("transactional.id", "x"); var consumer = consumer("classic");
                var admin = Admin.create(settings())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(JOBS, new OffsetAndMetadata(1)),
                    new ConsumerGroupMetadata("g", -1, "", Optional.empty()));
            var listed = admin.listConsumerGroupOffsets(
                    Map.of("g", new ListConsumerGroupOffsetsSpec().topicPartitions(List.of(JOBS))),
                    new ListConsumerGroupOffsetsOptions().requireStable(true));
            assertThrows(TimeoutException.class, () -> consumer.committed(Set.of(JOBS), Duration.ofMillis(300)));
            producer.commitTransaction();
            assertEquals(1, consumer.committed(Set.of(JOBS)).get(JOBS).offset());
            assertEquals(1, listed.partitionsToOffsetAndMetadata("g").get().get(JOBS).offset());
        }
    }

    private ParallelConsumer failingOnLongValues(KafkaProducer<byte[], byte[]> letters, Runnable handled) {
        node.createTopic("dead", 1, Map.of("max.message.bytes", "1000"));
        return ParallelConsumer.builder(reading("consumer"), new StringDeserializer(), new StringDeserializer())
                .topics("jobs").deadLetters(letters, "dead", 1).start(record -> {
                    if (record.value().length() > 1) throw new IllegalArgumentException("too long");
                    handled.run();
                });
    }

    @ParameterizedTest
    @CsvSource({"100, 6", "820, 3", "920, 0"})
    void aDeadLetterLosesOnlyTheAddedHeadersThatDoNotFit(int bytes, int headers) throws Exception {
        write(List.of("x".repeat(bytes), "1"));
        var next = new CountDownLatch(1);
        try (var letters = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer());
                var _ = failingOnLongValues(letters, next::countDown); var consumer = consumer("consumer")) {
            next.await();
            consumer.assign(List.of(new TopicPartition("dead", 0)));
            ConsumerRecord<String, String> letter = read(consumer, 1).getFirst();
            assertEquals(bytes, letter.value().length());
            assertEquals(headers, letter.headers().toArray().length);
        }
    }

    @Test
    void aDeadLetterThatCanNeverBeWrittenStopsTheConsumerAndStaysUncommitted() {
        write(List.of("x".repeat(2000)));
        try (var letters = new KafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer());
                var parallel = failingOnLongValues(letters, () -> { }); var consumer = consumer("consumer")) {
            var stopped = assertThrows(KafkaException.class, parallel::await);
            assertTrue(stopped.getMessage().contains("offset 0 of jobs-0"), stopped.getMessage());
            assertInstanceOf(RecordTooLargeException.class, stopped.getCause().getCause());
            assertEquals(0, consumer.committed(Set.of(JOBS)).get(JOBS).offset());
        }
    }
}
