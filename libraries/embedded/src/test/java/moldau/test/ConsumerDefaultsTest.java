package moldau.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.NewPartitions;
import moldau.client.admin.RecordsToDelete;
import moldau.client.common.errors.WakeupException;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.consumer.SubscriptionPattern;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// With nothing set, our consumer skips no record and returns no aborted one. The topic begins with ten orders.
@Timeout(60)
@ExtendWith(MoldauExtension.class)
class ConsumerDefaultsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition ADDED = new TopicPartition("orders", 1);
    private static final Duration TICK = Duration.ofMillis(50);

    private Moldau node;
    private Admin admin;

    @BeforeEach
    void writeOrders(Moldau given) {
        node = given.createTopic("orders", 1);
        admin = Admin.create(new HashMap<String, Object>(settings()));
        write(ORDERS, IntStream.range(0, 10).mapToObj(String::valueOf).toArray(String[]::new));
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    private Map<String, String> settings(String... more) {
        var all = new HashMap<>(Map.of("bootstrap.servers", node.bootstrapServers()));
        for (int i = 0; i < more.length; i += 2) all.put(more[i], more[i + 1]);
        return all;
    }

    private KafkaProducer<String, String> producer(String... more) {
        return new KafkaProducer<>(new HashMap<String, Object>(settings(more)), new StringSerializer(),
                new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String... more) {
        return new KafkaConsumer<>(new HashMap<String, Object>(settings(more)), new StringDeserializer(),
                new StringDeserializer());
    }

    /// The records are one batch, so that one poll returns them all.
    private void write(TopicPartition to, String... values) {
        try (var producer = producer("linger.ms", "10000")) {
            for (String each : values) producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, each));
        }
    }

    private static ConsumerRecords<String, String> next(KafkaConsumer<String, String> consumer) {
        while (true) {
            ConsumerRecords<String, String> records = consumer.poll(TICK);
            if (!records.isEmpty()) return records;
        }
    }

    private static List<String> nextValues(KafkaConsumer<String, String> consumer) {
        var values = new ArrayList<String>();
        next(consumer).forEach(each -> values.add(each.value()));
        return values;
    }

    private static long positionOnceAssigned(KafkaConsumer<String, String> consumer, TopicPartition partition) {
        while (!consumer.assignment().contains(partition)) assertEquals(0, consumer.poll(Duration.ZERO).count());
        return consumer.position(partition);
    }

    private long committed() throws Exception {
        return admin.listConsumerGroupOffsets("g").partitionsToOffsetAndMetadata().get().get(ORDERS).offset();
    }

    private void commit(long offset) throws Exception {
        admin.alterConsumerGroupOffsets("g", Map.of(ORDERS, new OffsetAndMetadata(offset))).all().get();
    }

    private void addPartition() throws Exception {
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all().get();
        write(ADDED, "first", "second");
    }

    /// What a program does with the ten orders before it closes its consumer.
    private record Program(String name, long committed,
            BiConsumer<KafkaConsumer<String, String>, ConsumerRecords<String, String>> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static void stopAtThird(Iterable<?> records) {
        int count = 0;
        for (Object _ : records) if (++count == 3) return;
    }

    private static void goThrough(Iterable<?> records) {
        records.forEach(_ -> { });
    }

    static Stream<Program> programs() {
        return Stream.of(
                new Program("all", 10, (_, records) -> goThrough(records)),
                new Program("all of a partition", 10, (_, records) -> goThrough(records.records(ORDERS))),
                new Program("all of a topic", 10, (_, records) -> goThrough(records.records("orders"))),
                new Program("two", 2, (_, records) -> stopAtThird(records)),
                new Program("two of a partition", 2, (_, records) -> stopAtThird(records.records(ORDERS))),
                new Program("two of a topic", 2, (_, records) -> stopAtThird(records.records("orders"))),
                new Program("none", 0, (_, _) -> { }),
                new Program("a copy", 0, (_, records) -> goThrough(new ArrayList<>(records.records(ORDERS)))),
                new Program("a stream", 0, (_, records) -> StreamSupport.stream(records.spliterator(), false).toList()),
                new Program("a look at all, then two", 2, (_, records) -> {
                    goThrough(records);
                    stopAtThird(records.records(ORDERS));
                }),
                new Program("two, then a commit", 10, (consumer, records) -> {
                    stopAtThird(records);
                    consumer.commitSync();
                }),
                new Program("a commit of five", 5,
                        (consumer, _) -> consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(5)))),
                new Program("two, then a seek", 7, (consumer, records) -> {
                    stopAtThird(records);
                    consumer.seek(ORDERS, 7);
                }),
                new Program("a poll that is woken", 10, (consumer, _) -> {
                    consumer.wakeup();
                    assertThrows(WakeupException.class, () -> consumer.poll(TICK));
                }));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void closeCommitsWhatTheProgramHasFinished(Program program) throws Exception {
        try (var consumer = consumer("group.id", "g", "auto.offset.reset", "earliest")) {
            consumer.assign(List.of(ORDERS));
            program.steps.accept(consumer, next(consumer));
        }
        assertEquals(program.committed, committed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void theNextMemberGetsTheOrderAtWhichOneHasThrown(String protocol) {
        String[] settings = {"group.id", "g", "group.protocol", protocol, "auto.offset.reset", "earliest",
            "max.poll.records", "4"};
        assertThrows(IllegalStateException.class, () -> {
            try (var consumer = consumer(settings)) {
                consumer.subscribe(List.of("orders"));
                while (true) {
                    for (var each : consumer.poll(TICK)) {
                        if (each.value().equals("6")) throw new IllegalStateException("the database is down");
                    }
                }
            }
        });
        try (var consumer = consumer(settings)) {
            consumer.subscribe(List.of("orders"));
            assertEquals(List.of("6", "7", "8", "9"), nextValues(consumer));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePlainConsumerCommitsWhatIsFinishedToo(boolean unsubscribes) throws Exception {
        try (var consumer = Consumer.open(settings("group.id", "g", "auto.offset.reset", "earliest"))) {
            consumer.subscribe(List.of("orders"));
            List<Received> records = List.of();
            while (records.isEmpty()) records = consumer.poll(TICK);
            for (Received each : records) if (new String(each.value(), UTF_8).equals("4")) break;
            if (unsubscribes) consumer.unsubscribe();
        }
        assertEquals(4, committed());
    }

    /// Another member of the new group may have committed first, or the broker may have given it an empty log's start.
    @Test
    void aPartitionThatIsOlderThanTheGroupBeginsAtItsEndWhateverOtherOffsetsThereAre() throws Exception {
        addPartition();
        commit(10);
        try (var consumer = consumer("group.id", "g")) {
            consumer.assign(List.of(ADDED));
            assertEquals(2, consumer.position(ADDED));
        }
    }

    @Test
    void aPartitionThatIsAddedWhileTheGroupIsStoppedIsReadFromItsStart() throws Exception {
        commit(10);
        addPartition();
        try (var consumer = consumer("group.id", "g")) {
            consumer.subscribe(List.of("orders"));
            assertEquals(List.of("first", "second"), nextValues(consumer));
        }
    }

    @Test
    void aPartitionThatIsAddedWhileAConsumerRunsIsReadFromItsStart() throws Exception {
        try (var consumer = consumer()) {
            consumer.assign(List.of(ORDERS));
            assertEquals(10, consumer.position(ORDERS));
            addPartition();
            consumer.assign(List.of(ORDERS, ADDED));
            assertEquals(List.of("first", "second"), nextValues(consumer));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"names", "pattern", "expression"})
    void aTopicThatIsCreatedAfterTheSubscriptionIsReadFromItsStart(String by) {
        try (var consumer = consumer("group.id", "g", "allow.auto.create.topics", "false", "metadata.max.age.ms", "100",
                "group.protocol", by.equals("expression") ? "consumer" : "classic")) {
            switch (by) {
                case "names" -> consumer.subscribe(List.of("orders", "orders-new"));
                case "pattern" -> consumer.subscribe(Pattern.compile("orders.*"));
                default -> consumer.subscribe(new SubscriptionPattern("orders.*"));
            }
            assertEquals(10, positionOnceAssigned(consumer, ORDERS));
            node.createTopic("orders-new", 1);
            write(new TopicPartition("orders-new", 0), "early");
            assertEquals(List.of("early"), nextValues(consumer));
        }
    }

    @ParameterizedTest
    @CsvSource({"client.id, default, 2, 6", "client.id, default, 99, 10", "auto.offset.reset, latest, 2, 10"})
    void aPositionOutsideTheLogMovesToItsNearerSide(String key, String value, long sought, long next)
            throws Exception {
        admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(6))).all().get();
        try (var consumer = consumer(key, value)) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, sought);
            ConsumerRecords<String, String> records = ConsumerRecords.empty();
            while (records.isEmpty() && consumer.position(ORDERS) == sought) records = consumer.poll(Duration.ZERO);
            assertEquals(next, records.isEmpty() ? consumer.position(ORDERS) : records.iterator().next().offset());
        }
    }

    @ParameterizedTest
    @CsvSource({"client.id, default, committed", "isolation.level, read_uncommitted, aborted"})
    void abortedRecordsAreReturnedOnlyOnRequest(String key, String value, String first) {
        try (var producer = producer("transactional.id", "x"); var consumer = consumer(key, value)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "aborted"));
            producer.flush();
            producer.abortTransaction();
            write(ORDERS, "committed");
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 10);
            assertEquals(first, nextValues(consumer).getFirst());
        }
    }
}
