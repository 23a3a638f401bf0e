package moldau.client.parallel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.config.ConfigException;
import moldau.client.common.errors.GroupAuthorizationException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.MockConsumer;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.consumer.OffsetCommitCallback;
import moldau.client.consumer.RetriableCommitFailedException;
import moldau.client.producer.MockProducer;
import moldau.client.producer.ProducerRecord;
import moldau.client.producer.RecordMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a real group does seldom or slowly, played by a mock. `trials` has the rest, on a node.
@Timeout(60)
class ParallelConsumerTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final StringDeserializer TEXT = new StringDeserializer();

    private final ScriptedGroup group = new ScriptedGroup();
    private final ParallelConsumer.Builder<String, String> builder = ParallelConsumer
            .builder(Map.of("group.id", "g"), TEXT, TEXT).topics("t").commitInterval(Duration.ZERO);
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private static final class ScriptedGroup extends MockConsumer<byte[], byte[]> {
        final BlockingQueue<Exception> commitFailures = new LinkedBlockingQueue<>();
        final BlockingQueue<RuntimeException> lookupFailures = new LinkedBlockingQueue<>();
        volatile OffsetAndMetadata last;

        ScriptedGroup() {
            super("earliest");
            updateBeginningOffsets(Map.of(PARTITION, 0L));
        }

        /// Assigns the partition, which has a record for each key.
        void give(String... keys) {
            schedulePollTask(() -> {
                rebalance(List.of(PARTITION));
                for (int i = 0; i < keys.length; i++) {
                    addRecord(new ConsumerRecord<>("t", 0, i, keys[i].getBytes(UTF_8), null));
                }
            });
        }

        void awaitCommitOf(long offset) {
            while (last == null || last.offset() != offset) pause1Ms();
        }

        @Override
        public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            pause1Ms();
            return super.poll(timeout);
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
            if (!lookupFailures.isEmpty()) throw lookupFailures.remove();
            return super.committed(partitions, timeout);
        }

        @Override
        public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            if (offsets.get(PARTITION).offset() > 0 && callback != null && !commitFailures.isEmpty()) {
                callback.onComplete(offsets, commitFailures.remove());
                return;
            }
            super.commitAsync(offsets, callback);
            last = offsets.get(PARTITION);
        }
    }

    private static void pause1Ms() {
        LockSupport.parkNanos(1_000_000);
        assertFalse(Thread.currentThread().isInterrupted(), "the time is over");
    }

    /// Swallows the interrupt and returns, as careless handlers do.
    private void hang() {
        try {
            events.add("hangs");
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            events.add("interrupted");
        }
    }

    @Test
    void aLostPartitionIsInterruptedAndNotCommitted() throws Exception {
        group.give("a");
        try (var _ = builder.start(group, _ -> hang())) {
            assertEquals("hangs", events.take());
            group.awaitCommitOf(0);
            group.schedulePollTask(() -> group.losePartitions(List.of(PARTITION)));
            assertEquals("interrupted", events.take());
        }
        assertEquals(new OffsetAndMetadata(0), group.last);
    }

    @Test
    void aRevocationWaitsForWhatRunsAndStartsNothing() throws Exception {
        group.give("a", "a");
        var poller = new CompletableFuture<Thread>();
        try (var _ = builder.drainTimeout(Duration.ofDays(1)).start(group, record -> {
            events.add("began " + record.offset());
            while (poller.get().getState() != Thread.State.TIMED_WAITING) pause1Ms();
        })) {
            assertEquals("began 0", events.take());
            group.schedulePollTask(() -> {
                poller.complete(Thread.currentThread());
                group.rebalance(List.of());
            });
            group.awaitCommitOf(1);
        }
        assertEquals(List.of(), List.copyOf(events));
    }

    @Test
    void whatOutlastsTheDrainIsNeitherDoneNorADeadLetter() throws Exception {
        var letters = new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
        var thread = new CompletableFuture<Thread>();
        group.give("a");
        try (var _ = builder.drainTimeout(Duration.ZERO).deadLetters(letters, "dead", 1).start(group, _ -> {
            thread.complete(Thread.currentThread());
            new CountDownLatch(1).await();
        })) {
            thread.get();
        }
        thread.get().join();
        assertEquals(new OffsetAndMetadata(0), group.last);
        assertEquals(List.of(), letters.history());
        assertTrue(group.closed());
    }

    @Test
    void aDeadLetterThatFailsIsSentAgainWithoutTheHandler() {
        var sends = new AtomicInteger();
        var letters = new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
            @Override
            public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> letter) {
                boolean fails = sends.incrementAndGet() < 3;
                return fails ? CompletableFuture.failedFuture(new TimeoutException("away")) : super.send(letter);
            }
        };
        group.give("a");
        builder.retryDelay(Duration.ofMillis(1), Duration.ofMillis(2)).deadLetters(letters, "dead", 2);
        try (var _ = builder.start(group, record -> {
            events.add("attempt " + record.deliveryCount().orElseThrow());
            throw new IllegalStateException("no");
        })) {
            group.awaitCommitOf(1);
        }
        assertEquals(List.of("attempt 1", "attempt 2"), List.copyOf(events));
        assertEquals(1, letters.history().size());
    }

    @Test
    void aLogThatIsCutBehindARunningRecordHasItDoneAgain() throws Exception {
        var isFirst = new AtomicBoolean(true);
        var mayEnd = new CountDownLatch(1);
        group.give("a", "b", "c");
        try (var _ = builder.start(group, record -> {
            if (record.offset() != 0) return;
            events.add("began");
            if (isFirst.getAndSet(false)) mayEnd.await();
        })) {
            assertEquals("began", events.take());
            group.schedulePollTask(() -> group.seek(PARTITION, 1));
            while (group.position(PARTITION) != 0) pause1Ms();
            mayEnd.countDown();
            group.schedulePollTask(() -> group.addRecord(new ConsumerRecord<>("t", 0, 0, "a".getBytes(UTF_8), null)));
            assertEquals("began", events.take());
            group.awaitCommitOf(1);
        }
    }

    @Test
    void aFullBufferPausesUntilThereIsRoom() {
        var mayEnd = new CountDownLatch(1);
        group.setMaxPollRecords(1);
        group.give("a", "b", "c", "d", "e", "f");
        try (var _ = builder.buffer(4, 1000).start(group, _ -> mayEnd.await())) {
            group.awaitCommitOf(0);
            while (group.paused().isEmpty()) pause1Ms();
            assertEquals(2, group.position(PARTITION));
            mayEnd.countDown();
            group.awaitCommitOf(6);
        }
    }

    @Test
    void aCoordinatorThatIsAwayIsAskedAgain() throws Exception {
        group.lookupFailures.add(new TimeoutException("away"));
        group.commitFailures.add(new RetriableCommitFailedException("away"));
        group.give("a");
        ParallelConsumer consumer = builder.start(group, _ -> { });
        group.awaitCommitOf(1);
        consumer.close();
        consumer.await();
    }

    @Test
    void aRefusalForGoodEndsIt() {
        var refusal = new GroupAuthorizationException("no");
        group.commitFailures.add(refusal);
        group.give("a");
        assertSame(refusal, assertThrows(KafkaException.class, builder.start(group, _ -> { })::await).getCause());
        assertTrue(group.closed());
    }

    @Test
    void anErrorOfAHandlerEndsItAndWhatWasDoneIsCommitted() {
        var error = new StackOverflowError();
        group.give("a", "a", "a");
        ParallelConsumer consumer = builder.start(group, record -> {
            if (record.offset() == 1) throw error;
        });
        assertSame(error, assertThrows(KafkaException.class, consumer::await).getCause());
        assertEquals(new OffsetAndMetadata(1), group.last);
    }

    @Test
    void aHandlerMayCloseIt() throws Exception {
        var self = new CompletableFuture<ParallelConsumer>();
        group.give("a", "a");
        self.complete(builder.drainTimeout(Duration.ofDays(1)).start(group, _ -> self.get().close()));
        self.get().await();
        assertEquals(new OffsetAndMetadata(1), group.last);
    }

    @Test
    void whatCannotWorkIsRefusedBeforeAnythingIsOpened() {
        var settings = new Properties();
        assertTrue(refusalOf(settings).contains("set group.id"));
        settings.putAll(Map.of("group.id", "g", "enable.auto.commit", true));
        assertTrue(refusalOf(settings).contains("leave enable.auto.commit out"));
        assertThrows(IllegalArgumentException.class, () -> builder.concurrency(0));
        assertThrows(IllegalArgumentException.class, () -> builder.buffer(1, 0));
        assertThrows(IllegalArgumentException.class, () -> builder.retryDelay(Duration.ZERO, Duration.ZERO));
        assertThrows(IllegalArgumentException.class,
                () -> builder.deadLetters(new MockProducer<>(), "t", 1).start(_ -> { }));
        assertThrows(IllegalArgumentException.class, () -> builder.topics().start(_ -> { }));
    }

    private static String refusalOf(Properties settings) {
        return assertThrows(ConfigException.class,
                () -> ParallelConsumer.builder(settings, TEXT, TEXT).topics("t").start(_ -> { })).getMessage();
    }
}
