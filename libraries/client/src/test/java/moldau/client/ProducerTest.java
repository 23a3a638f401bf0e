package moldau.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import moldau.base.settings.Settings;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.config.ProducerSettings;
import moldau.client.engine.producer.FutureReceipt;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.engine.producer.ProducerEngine;
import moldau.client.engine.producer.SendObserver;
import moldau.client.engine.producer.SharedReceipt;
import moldau.client.engine.producer.TransactionDriver;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

/// Our producer against a broker that answers as the test says.
class ProducerTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(5, Weather.CALM);
    private final ScriptedTopic topic = new ScriptedTopic(universe);
    private final SimWorld world = universe.host("producer").boot(1);

    private Producer open(String... settings) {
        var all = new HashMap<String, String>(Map.of("bootstrap.servers", topic.leader.endpoint().toString()));
        for (int i = 0; i < settings.length; i += 2) all.put(settings[i], settings[i + 1]);
        Producer producer = PlainProducer.open(world, all);
        producer.learn("t");
        assertTrue(universe.runUntil(() -> producer.knows("t"), 10 * SECOND));
        return producer;
    }

    private List<CompletableFuture<Sent>> send(Producer producer, int from, int to, String filling) {
        var answers = new ArrayList<CompletableFuture<Sent>>();
        world.loops().data(0).insist(() -> {
            for (int i = from; i < to; i++) {
                answers.add(producer.send(Event.of("t", null, (i + filling).getBytes(UTF_8))));
            }
        });
        universe.run(20 * SECOND);
        return answers;
    }

    @Test
    void aBatchThatIsTooLargeForTheTopicGoesInPartsAndInOrder() {
        for (String codec : List.of("none", "lz4")) {
            topic.written.clear();
            topic.batchBytesMax = codec.equals("none") ? 3_000 : 100;
            Producer producer = open("batch.size", "100000", "compression.type", codec);

            var answers = send(producer, 0, 60, " ".repeat(1_000));

            assertEquals(IntStream.range(0, 60).mapToObj(i -> "" + i).toList(), topic.written.get(0));
            for (var each : answers) assertEquals(0, each.join().partition());
        }
    }

    private void assertWrittenInOrder(int count) {
        assertEquals(IntStream.range(0, count).mapToObj(i -> "" + i).toList(), topic.written.get(0));
    }

    @Test
    void batchesGrowBehindOthersAndTheLastOneDoesNotLinger() {
        send(open("linger.ms", "60000"), 0, 500, " ".repeat(1_000));

        assertWrittenInOrder(500);
        assertTrue(topic.batchSizes.getFirst() <= 16_384, topic.batchSizes::toString);
        int largest = Collections.max(topic.batchSizes);
        assertTrue(largest > 120_000 && largest <= 131_072, topic.batchSizes::toString);
    }

    @Test
    void aCommitDoesNotWaitForTheLingerOfItsLastBatch() {
        // Simulated time stands still while this thread waits. So each call times out at once, and is repeated.
        Settings settings = Settings.parse(ProducerSettings.TABLE, Map.of("bootstrap.servers", "leader:9092",
                "transactional.id", "billing", "linger.ms", "60000", "batch.size", "16384", "max.block.ms", "0"))
                .orThrow();
        ProducerEngine engine = ProducerEngine.open(ProducerEngine.Face.KAFKA, world, settings, SendObserver.NOBODY);
        TransactionDriver transactions = engine.transactions();
        engine.leaders().refresh(List.of("t"));
        assertThrows(Unreachable.class, transactions::init);
        universe.run(5 * SECOND);
        transactions.init();
        transactions.begin();
        for (int i = 0; i < 20; i++) {
            Event event = Event.of("t", null, (i + " ".repeat(1_000)).getBytes(UTF_8));
            assertTrue(engine.append(engine.admit(), event, new FutureReceipt(), 0));
        }

        assertThrows(Unreachable.class, transactions::commit);
        universe.run(5 * SECOND);

        transactions.commit();
        assertWrittenInOrder(20);
    }

    @Test
    void aSizeOfBatchesThatIsGivenIsKept() {
        send(open("batch.size", "16384"), 0, 500, " ".repeat(1_000));

        assertWrittenInOrder(500);
        assertTrue(Collections.max(topic.batchSizes) <= 16_384, topic.batchSizes::toString);
    }

    @Test
    void batchesStopGrowingForATopicThatTakesLess() {
        topic.batchBytesMax = 20_000;
        Producer producer = open();
        send(producer, 0, 500, " ".repeat(1_000));
        topic.batchSizes.clear();

        send(producer, 500, 1_000, " ".repeat(1_000));

        assertWrittenInOrder(1_000);
        assertTrue(Collections.max(topic.batchSizes) <= 16_384, topic.batchSizes::toString);
    }

    @Test
    void aRecordTooLargeAloneIsRefusedAndTheOthersAreWritten() {
        topic.batchBytesMax = 500;
        Producer producer = open("batch.size", "100000");
        var answers = new ArrayList<CompletableFuture<Sent>>();

        world.loops().data(0).insist(() -> {
            for (int size : new int[] {10, 1_000, 20}) {
                answers.add(producer.send(Event.of("t", null, "x".repeat(size).getBytes(UTF_8))));
            }
        });
        universe.run(20 * SECOND);

        assertEquals(List.of(false, true, false),
                answers.stream().map(CompletableFuture::isCompletedExceptionally).toList());
    }

    @Test
    void anUnansweredBatchIsWrittenToALeaderThatHasLostTheEarlierOnes() {
        Producer producer = open();
        send(producer, 0, 1, "");
        topic.answersLeft = 0;
        var answers = send(producer, 1, 2, "");

        topic.loseEverything();
        topic.answersLeft = Integer.MAX_VALUE;
        universe.run(60 * SECOND);

        assertEquals(List.of("1"), topic.written.get(0));
        assertTrue(answers.getFirst().isDone() && !answers.getFirst().isCompletedExceptionally());
    }

    /// The scripted leader recognizes no duplicate, like a real one that knows only a later batch of the producer.
    @Test
    void anUnansweredBatchWithALaterOneBehindItIsNotWrittenTwice() {
        Producer producer = open("batch.size", "100", "request.timeout.ms", "50000", "delivery.timeout.ms", "900000");
        send(producer, 0, 1, "");
        topic.answersLeft = 0;
        var answers = send(producer, 1, 3, " ".repeat(200));
        assertWrittenInOrder(3);

        topic.answersLeft = Integer.MAX_VALUE;
        universe.run(120 * SECOND);

        assertWrittenInOrder(3);
        assertTrue(answers.getFirst().isCompletedExceptionally(), "a retry cannot help, so the partition goes on");
    }

    @Test
    void aNewLeaderGetsNoBatchWhileAnEarlierOneIsInFlightToTheOldLeader() {
        assertNewLeaderGetsBatchesInOrder("enable.idempotence", "true");
    }

    @Test
    void oneRequestInFlightKeepsTheOrderThroughALeaderChangeWithoutIdempotence() {
        topic.partitions = 2;
        assertNewLeaderGetsBatchesInOrder("enable.idempotence", "false", "max.in.flight.requests.per.connection", "1");
    }

    private void assertNewLeaderGetsBatchesInOrder(String... settings) {
        var all = new ArrayList<>(List.of("metadata.max.age.ms", "1000", "request.timeout.ms", "50000"));
        all.addAll(List.of(settings));
        // Metadata comes from broker 1, so the old leader that falls silent has to be the other one.
        topic.leaderId = 2;
        Producer producer = open(all.toArray(String[]::new));
        sendToFirstPartition(producer, 0);
        topic.near.mute(true);
        sendToFirstPartition(producer, 1);
        topic.leaderId = 1;
        topic.leaderEpoch++;
        universe.run(5 * SECOND);

        sendToFirstPartition(producer, 2);
        universe.run(60 * SECOND);

        assertWrittenInOrder(3);
        assertEquals(3, topic.batchSizes.size(), "no batch arrives before its turn");
    }

    private void sendToFirstPartition(Producer producer, int number) {
        byte[] value = ("" + number).getBytes(UTF_8);
        world.loops().data(0).insist(() -> producer.send(new Event("t", 0, Event.NOW, null, value, List.of())));
        universe.run(5 * SECOND);
    }

    @Test
    void noNewBatchFollowsARetryUntilThatIsAnswered() {
        Producer producer = open("request.timeout.ms", "30000");
        send(producer, 0, 1, "");
        topic.refusal = Errors.NOT_ENOUGH_REPLICAS;
        topic.answersLeft = 1;
        sendToFirstPartition(producer, 1);
        assertEquals(3, topic.batchSizes.size());

        sendToFirstPartition(producer, 2);

        assertEquals(3, topic.batchSizes.size());
    }

    /// Notes what it hears; the tag of a record is its number.
    private static final class Shared implements SharedReceipt {
        final List<String> refused = new ArrayList<>();
        long sent;
        int writtenCalls;

        @Override
        public long tag() {
            return ++sent;
        }

        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {
            writtenCalls++;
        }

        @Override
        public Receipt of(Event event, long tag) {
            return new Receipt() {
                @Override
                public void written(TopicPartition partition, long offset, long timestampMs) {
                    throw new AssertionError("Only a refused record has a receipt of its own");
                }

                @Override
                public void refused(RuntimeException why) {
                    refused.add(tag + ":" + event.value().length);
                }
            };
        }
    }

    @Test
    void aSharedReceiptIsGivenBackTheRecordsThatAreRefused() {
        topic.batchBytesMax = 500;
        Producer producer = open("batch.size", "100000", "max.request.size", "5000");
        Shared receipt = new Shared();

        world.loops().data(0).insist(() -> {
            for (int size : new int[] {10, 1_000, 9_000, 20}) {
                producer.send(Event.of("t", null, "x".repeat(size).getBytes(UTF_8)), receipt);
            }
        });
        universe.run(20 * SECOND);

        assertEquals(List.of("3:9000", "2:1000"), receipt.refused);
        assertEquals(2, receipt.writtenCalls);
    }

    @Test
    void aSharedReceiptIsGivenBackTheRecordsThatWereNeverSent() {
        topic.refusal = Errors.KAFKA_STORAGE_ERROR;
        Producer producer = open("delivery.timeout.ms", "3000", "request.timeout.ms", "1000", "batch.size", "200",
                "max.in.flight.requests.per.connection", "1");
        Shared receipt = new Shared();

        world.loops().data(0).insist(() -> {
            for (int size = 1; size <= 40; size++) producer.send(Event.of("t", null, new byte[size]), receipt);
        });
        universe.run(20 * SECOND);

        assertEquals(IntStream.rangeClosed(1, 40).mapToObj(i -> i + ":" + i).sorted().toList(),
                receipt.refused.stream().sorted().toList());
    }

    @Test
    void partitionsAddedLaterAreWrittenTo() {
        Producer producer = open("metadata.max.age.ms", "1000", "batch.size", "0");
        send(producer, 0, 10, "");
        topic.partitions = 4;
        universe.run(2 * SECOND);

        send(producer, 10, 100, "");

        assertEquals(Set.of(0, 1, 2, 3), topic.written.keySet());
    }

    @Test
    void whoWaitsIsToldWhatFor() {
        topic.refusal = Errors.KAFKA_STORAGE_ERROR;
        Producer producer = open("delivery.timeout.ms", "30000", "request.timeout.ms", "1000");

        var answer = send(producer, 0, 1, "").getFirst();
        String waitedFor = producer.waitingFor();
        universe.run(20 * SECOND);

        assertTrue(waitedFor.contains(Errors.message(Errors.KAFKA_STORAGE_ERROR)), waitedFor);
        var failure = assertThrows(CompletionException.class, answer::join).getCause();
        assertTrue(failure.getMessage().endsWith(waitedFor), failure.getMessage());
        assertEquals("", producer.waitingFor());
    }

    @Test
    void aPartitionerThatIsNotThereIsRefusedAndOneInTurnsIsFollowed() {
        assertThrows(IllegalArgumentException.class, () -> open("partitioner.class", "com.example.Mine"));
        topic.partitions = 3;
        Producer producer = open("partitioner.class", "org.apache.kafka.clients.producer.RoundRobinPartitioner");

        send(producer, 0, 6, "");

        assertEquals(Map.of(0, List.of("0", "3"), 1, List.of("1", "4"), 2, List.of("2", "5")), topic.written);
    }
}
