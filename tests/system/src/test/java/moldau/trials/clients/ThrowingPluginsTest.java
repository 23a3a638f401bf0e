package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.admin.RemoveMembersFromConsumerGroupOptions;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.ApiException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.ConsumerRebalanceListener;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.client.producer.RecordMetadata;
import moldau.trials.clients.Trap.Kind;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Throws every [Kind] at every call into the program's code, in each phase of a producer and a consumer. The program
/// hears of it as `PluginCalls` says, and ends with the results of a run without failures.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class ThrowingPluginsTest {
    private static final TopicPartition INPUT = new TopicPartition("input", 0);
    private static final int RECORDS = 30;
    /// Each group has committed this offset, so that a start by `auto.offset.reset` shows.
    private static final int START = 2;
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static TestNode node;
    private static Admin admin;

    /// What the program hears of a failure.
    enum Heard {
        ALL,
        ERRORS,
        NOTHING
    }

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        node = TestNode.alone(dir, Map.of("group.initial.rebalance.delay.ms", "0",
                "group.consumer.heartbeat.interval.ms", "50", "group.consumer.min.heartbeat.interval.ms", "50",
                "group.consumer.assignment.interval.ms", "0", "transaction.state.log.num.partitions", "1"));
        Map<String, Object> at = Map.of("bootstrap.servers", node.bootstrap(), "batch.size", 0);
        admin = Admin.create(at);
        admin.createTopics(List.of(new NewTopic("input", 1, (short) 1), new NewTopic("empty", 1, (short) 1)))
                .all().get();
        try (var producer = new KafkaProducer<>(at, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < RECORDS; i++) producer.send(new ProducerRecord<>("input", "" + i)).get();
        }
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    private interface Trial {
        void run(Trap trap) throws Exception;
    }

    private static void withEachKind(String sites, Trial trial) throws Exception {
        var all = new ArrayList<Callable<Void>>();
        for (Kind kind : Kind.values()) {
            all.add(() -> {
                var trap = new Trap(kind, sites.split(" "));
                try {
                    trial.run(trap);
                    assertEquals(Set.of(), trap.open, "plug-ins that are not closed");
                } catch (Exception | AssertionError e) {
                    throw new AssertionError(kind + ": " + e, e);
                }
                return null;
            });
        }
        try (var threads = Executors.newCachedThreadPool()) {
            for (Future<Void> each : threads.invokeAll(all)) each.get();
        }
    }

    private static Map<String, Object> settings(Trap trap) {
        return new HashMap<>(Map.of("bootstrap.servers", node.bootstrap(), "trap", trap, "retry.backoff.ms", 5,
                "metric.reporters", TrappedPlugin.Reporting.class.getName()));
    }

    private static KafkaProducer<String, String> producer(Trap trap, String transactionalId) {
        Map<String, Object> all = settings(trap);
        all.putAll(Map.of("key.serializer", StringSerializer.class, "value.serializer", TrappedPlugin.Writing.class,
                "partitioner.class", TrappedPlugin.Placing.class, "max.request.size", 1_000,
                "interceptor.classes", TrappedPlugin.Outgoing.class.getName(), "transactional.id", transactionalId));
        return new KafkaProducer<>(all);
    }

    private static KafkaConsumer<String, String> consumer(Trap trap, String group, String protocol) {
        Map<String, Object> all = settings(trap);
        all.putAll(Map.of("key.deserializer", StringDeserializer.class,
                "value.deserializer", TrappedPlugin.Parsing.class,
                "interceptor.classes", TrappedPlugin.Incoming.class.getName(), "group.id", group,
                "group.protocol", protocol, "auto.offset.reset", "earliest", "max.poll.records", 2,
                "auto.commit.interval.ms", 3_600_000, "fetch.max.wait.ms", 20));
        if (protocol.equals("classic")) {
            all.putAll(Map.of("heartbeat.interval.ms", 50,
                    "partition.assignment.strategy", TrappedPlugin.Assigning.class.getName()));
        }
        return new KafkaConsumer<>(all);
    }

    /// Keeps what the calls of one program throw.
    private static class Program {
        final Trap trap;
        final String name = "n" + NAMES.incrementAndGet();
        final List<Throwable> told = new ArrayList<>();

        Program(Trap trap) {
            this.trap = trap;
        }

        boolean attempt(Runnable call) {
            try {
                call.run();
                return true;
            } catch (Throwable thrown) {
                told.add(thrown);
                return false;
            }
        }

        void insist(Runnable call) {
            TwinStage.await("a call succeeds", 0, () -> attempt(call));
        }

        /// @param expected phases and sites at which the trap must have sprung
        void check(Heard heard, String expected) {
            for (String each : expected.split(", ")) assertTrue(trap.reached.contains(each), each + " " + trap.reached);
            boolean isHeard = heard == Heard.ALL || heard == Heard.ERRORS && trap.kind == Kind.ERROR;
            for (Trap.Sprung each : trap.sprung) {
                assertEquals(isHeard, told.stream().anyMatch(it -> Trap.carries(it, each.thrown())), each + " " + told);
            }
            for (Throwable each : told) {
                assertTrue(trap.sprung.stream().anyMatch(it -> Trap.carries(each, it.thrown())), "unasked: " + each);
                assertFalse(each instanceof TimeoutException && trap.kind != Kind.TIMEOUT, "blames the cluster");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, Writing.configure", "true, Writing.withPluginMetrics", "true, Placing.configure",
        "true, Outgoing.configure", "true, Outgoing.withPluginMetrics", "true, Reporting.configure",
        "true, Reporting.init", "false, Parsing.configure", "false, Parsing.withPluginMetrics",
        "false, Incoming.configure", "false, Incoming.withPluginMetrics", "false, Assigning.configure",
        "false, Assigning.name", "false, Reporting.configure", "false, Reporting.init"})
    void aClientThatCannotBeCreatedClosesItsPlugins(boolean isProducer, String site) throws Exception {
        withEachKind(site, trap -> {
            Throwable told = assertThrows(Throwable.class,
                    () -> (isProducer ? producer(trap, "never") : consumer(trap, "never", "classic")).close());
            assertTrue(Trap.carries(told, trap.sprung.getFirst().thrown()), told::toString);
            assertTrue(trap.kind == Kind.ERROR ? told instanceof Error : told instanceof KafkaException);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALL     | Parsing.deserialize | join Parsing.deserialize, read Parsing.deserialize, loss Parsing.deserialize
            ERRORS  | Incoming.onConsume  | join Incoming.onConsume, read Incoming.onConsume, loss Incoming.onConsume
            ERRORS  | Incoming.onCommit   | commit Incoming.onCommit, rebalance Incoming.onCommit, \
            close Incoming.onCommit
            ALL     | onComplete          | commit onComplete, rebalance onComplete, unsubscribe onComplete, \
            close onComplete
            ALL     | assigned revoked lost | join assigned, rebalance revoked, rebalance assigned, loss lost, \
            loss assigned, unsubscribe revoked, close revoked
            NOTHING | Reporting.metricChange Reporting.metricRemoval Reporting.onUpdate Reporting.close \
            Parsing.onUpdate Parsing.close Incoming.close | create Reporting.metricChange, \
            join Reporting.metricChange, join Parsing.onUpdate, rebalance Reporting.metricRemoval, \
            close Reporting.metricRemoval, close Reporting.close, close Parsing.close, close Incoming.close
            """)
    void aConsumerReadsAndCommitsEachRecordOnce(Heard heard, String sites, String expected) throws Exception {
        for (String protocol : List.of("classic", "consumer")) {
            withEachKind(sites, trap -> new Consuming(trap, protocol).live().check(heard, expected));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"supportedProtocols", "subscriptionUserData", "assign", "onAssignment"})
    void aConsumerJoinsAgainAfterItsAssignorFailed(String method) throws Exception {
        String site = "Assigning." + method;
        withEachKind(site, trap -> new Consuming(trap, "classic").live()
                .check(Heard.ALL, "join " + site + ", rebalance " + site + ", loss " + site));
    }

    private static final class Consuming extends Program implements ConsumerRebalanceListener {
        private final KafkaConsumer<String, String> consumer;
        private final List<Integer> read = new ArrayList<>();
        private int callbacksDue;
        private int revocations;
        private boolean hasLost;

        Consuming(Trap trap, String protocol) throws Exception {
            super(trap);
            admin.alterConsumerGroupOffsets(name, Map.of(INPUT, new OffsetAndMetadata(START))).all().get();
            consumer = consumer(trap, name, protocol);
        }

        Consuming live() throws Exception {
            trap.enter("join");
            subscribe("input");
            readSome();
            trap.enter("read");
            readSome();
            trap.enter("commit");
            commitTwiceWithoutWaiting();
            insist(consumer::commitSync);
            readSome();
            trap.enter("rebalance");
            commitTwiceWithoutWaiting();
            subscribe("empty");
            subscribe("input");
            readSome();
            beExpelled();
            trap.enter("unsubscribe");
            insist(consumer::commitSync);
            commitTwiceWithoutWaiting();
            attempt(consumer::unsubscribe);
            assertEquals(Set.of(), consumer.assignment());
            trap.enter("return");
            subscribe("input");
            pollUntil(() -> read.size() >= RECORDS - START);
            close();
            return this;
        }

        private void beExpelled() throws Exception {
            insist(consumer::commitSync);
            consumer.pause(List.of(INPUT));
            trap.enter("loss");
            admin.removeMembersFromConsumerGroup(name, new RemoveMembersFromConsumerGroupOptions()).all().get();
            pollUntil(() -> hasLost);
            readSome();
        }

        /// The asynchronous commits are behind, so that only the automatic one can bring the group to the end.
        private void close() throws Exception {
            trap.enter("close");
            for (int i = 0; i < 2; i++) commitWithoutWaiting(Map.of(INPUT, new OffsetAndMetadata(START)));
            int before = revocations;
            attempt(consumer::close);
            assertEquals(IntStream.range(START, RECORDS).boxed().toList(), read);
            assertEquals(0, callbacksDue);
            assertEquals(before + 1, revocations);
            assertEquals(RECORDS, admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get()
                    .get(INPUT).offset());
            assertTrue(admin.describeConsumerGroups(List.of(name)).all().get().get(name).members().isEmpty());
        }

        private void subscribe(String topic) {
            consumer.subscribe(List.of(topic), this);
            pollUntil(() -> consumer.assignment().equals(Set.of(new TopicPartition(topic, 0))));
        }

        private void readSome() {
            int before = read.size();
            pollUntil(() -> read.size() > before);
        }

        private void pollUntil(BooleanSupplier isDone) {
            TwinStage.await("the polls get there", 0, () -> {
                attempt(() -> consumer.poll(Duration.ofMillis(20))
                        .forEach(each -> read.add(Integer.valueOf(each.value()))));
                return isDone.getAsBoolean();
            });
        }

        private void commitTwiceWithoutWaiting() {
            for (int i = 0; i < 2; i++) commitWithoutWaiting(Map.of(INPUT, new OffsetAndMetadata(read.getLast() + 1)));
        }

        private void commitWithoutWaiting(Map<TopicPartition, OffsetAndMetadata> offsets) {
            callbacksDue++;
            attempt(() -> consumer.commitAsync(offsets, (_, _) -> {
                callbacksDue--;
                trap.at("onComplete");
            }));
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            trap.at("assigned");
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            revocations++;
            trap.at("revoked");
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            hasLost = true;
            trap.at("lost");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALL     | Writing.serialize | first Writing.serialize, commit Writing.serialize
            ALL     | Placing.partition | first Placing.partition, commit Placing.partition
            ERRORS  | Outgoing.onSend   | first Outgoing.onSend, commit Outgoing.onSend
            NOTHING | Reporting.metricChange Reporting.metricRemoval Writing.onUpdate Outgoing.onUpdate \
            Outgoing.close Reporting.close | create Reporting.metricChange, first Reporting.metricChange, \
            first Writing.onUpdate, close Reporting.metricRemoval, close Outgoing.close, close Reporting.close
            """)
    void aTransactionHasEachRecordOnce(Heard heard, String sites, String expected) throws Exception {
        withEachKind(sites, trap -> new Producing(trap).live().check(heard, expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Writing.close", "Placing.close"})
    void aProducerSaysThatAPluginFailedToClose(String site) throws Exception {
        withEachKind(site, trap -> new Producing(trap).live().check(Heard.ALL, "close " + site));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Outgoing.onAcknowledgement", "onCompletion"})
    void onlyAnErrorInACallbackFailsTheProducerAndNothingIsCommittedThen(String site) throws Exception {
        withEachKind(site, trap -> {
            var program = new Producing(trap);
            if (trap.kind == Kind.ERROR) program.fail().check(Heard.ALL, "first " + site);
            else program.live().check(Heard.NOTHING, "first %s, commit %<s, refusal %<s, close %<s".formatted(site));
        });
    }

    private static final class Producing extends Program {
        private final KafkaProducer<String, String> producer;
        private final List<Future<RecordMetadata>> futures = new ArrayList<>();
        private final AtomicInteger callbacks = new AtomicInteger();

        Producing(Trap trap) throws Exception {
            super(trap);
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            producer = producer(trap, name);
            trap.enter("first");
            producer.initTransactions();
        }

        Producing live() throws Exception {
            insist(() -> transact("a", "b"));
            trap.enter("commit");
            insist(() -> transact("c", "d"));
            trap.enter("refusal");
            producer.beginTransaction();
            insist(() -> send("x".repeat(2_000)));
            // The trap may have failed the record before its size did.
            Throwable refusal = assertThrows(KafkaException.class, producer::commitTransaction).getCause();
            assertInstanceOf(ApiException.class, refusal);
            keepIfTrapped(refusal);
            producer.abortTransaction();
            trap.enter("close");
            insist(() -> transact("e", "f"));
            attempt(producer::close);
            return ended(List.of("a", "b", "c", "d", "e", "f"));
        }

        private void keepIfTrapped(Throwable thrown) {
            if (trap.sprung.stream().anyMatch(each -> Trap.carries(thrown, each.thrown()))) told.add(thrown);
        }

        Producing fail() throws Exception {
            producer.beginTransaction();
            send("a");
            attempt(() -> send("b"));
            assertFalse(attempt(producer::commitTransaction));
            producer.close();
            admin.fenceProducers(List.of(name)).all().get();
            return ended(List.of());
        }

        /// A record that `send` throws for is sent again in the same transaction.
        private void transact(String... values) {
            producer.beginTransaction();
            try {
                for (String each : values) if (!attempt(() -> send(each))) send(each);
                producer.commitTransaction();
            } catch (KafkaException e) {
                producer.abortTransaction();
                throw e;
            }
        }

        private void send(String value) {
            futures.add(producer.send(new ProducerRecord<>(name, value), (_, _) -> {
                callbacks.incrementAndGet();
                trap.at("onCompletion");
            }));
        }

        private Producing ended(List<String> expected) {
            TwinStage.await("all futures are done", 1, () -> futures.stream().allMatch(Future::isDone));
            assertEquals(futures.size(), callbacks.get());
            var partition = List.of(new TopicPartition(name, 0));
            var values = new ArrayList<String>();
            try (var reader = PlainConsumer.open(Map.of("bootstrap.servers", node.bootstrap(),
                    "isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", "20"))) {
                reader.assign(partition);
                long end = reader.admin().offsets().at(Map.of(partition.getFirst(), AdminOffsets.LATEST), (byte) 0)
                        .get(partition.getFirst()).offset();
                TwinStage.await("the topic is read", 0, () -> {
                    reader.poll(Duration.ofMillis(20)).forEach(each -> values.add(new String(each.value())));
                    return reader.position(partition.getFirst()) >= end;
                });
            }
            assertEquals(expected, values);
            return this;
        }
    }
}
