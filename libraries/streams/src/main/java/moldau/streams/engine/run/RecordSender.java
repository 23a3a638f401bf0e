package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.errors.RetriableException;
import moldau.client.common.errors.Translation;
import moldau.client.common.header.Headers;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.producer.SharedReceipt;
import moldau.client.producer.ProducerRecord;
import moldau.streams.engine.clients.ProducerRecords;
import moldau.streams.engine.clients.TaskProducer;
import moldau.streams.engine.task.FailureSite;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.engine.task.TaskOutput;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.errors.ProductionExceptionHandler.Response;
import moldau.streams.errors.ProductionExceptionHandler.Result;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.api.RecordMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the records of one thread's tasks. What failed is asked of the program's handler; if that
/// does not let it pass, the next call of the thread throws.
final class RecordSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordSender.class);
    /// How many routes a task remembers. A power of two.
    private static final int ROUTES_MAX = 64;

    private final TaskProducer producer;
    private final ProductionExceptionHandler handler;
    /// Offsets of the last records by partition, for topics whose offsets are wanted.
    private final Map<TopicPartition, Long> lastOffsets = new HashMap<>();
    private final ChangelogWrites writes = new ChangelogWrites();
    /// Whether a record since the last flush has failed, or was acknowledged without its offset.
    private volatile boolean lacksOffsets;
    private final boolean isTransactional;
    /// Whether something was sent since [#sendNow]. Of the thread alone.
    private boolean isHolding;
    private long sentCount;
    private volatile KafkaException failure;
    /// The first record of the open transaction that a handler has let go; null if there is none.
    private volatile Gap gap;
    private final List<TaskId> dropped = new ArrayList<>();
    /// Dead letters that wait for the thread. The producer's network thread must not send them, since a send may wait
    /// for that thread.
    private final Queue<DeadLetter> letters = new ConcurrentLinkedQueue<>();
    /// What is given up is refused, too; that is no news.
    private boolean isGivingUp;
    private final Set<TaskId> corrupted = new HashSet<>();

    /// @param isTransactional whether all is to be read once it is committed, and not before
    RecordSender(TaskProducer producer, ProductionExceptionHandler handler, boolean isTransactional) {
        this.isTransactional = isTransactional;
        this.producer = producer;
        this.handler = handler;
    }

    /// Tells how far a task that begins to run has a changelog.
    void continues(TaskId task, TopicPartition changelog, long lastOffset) {
        writes.of(task, changelog).startAfter(lastOffset);
    }

    /// Where one task's records go.
    ///
    /// @param changelogs topics that it keeps its stores in
    TaskOutput of(TaskId task, Set<String> changelogs) {
        return new TaskOutput() {
            private final Route[] routes = new Route[ROUTES_MAX];

            @Override
            public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
                    Headers headers) {
                sendResult(topic, partition, key, value, timestampMs, headers, null, null);
            }

            @Override
            public void sendResult(String topic, int partition, byte[] key, byte[] value, long timestampMs,
                    Headers headers, String sink, RecordMetadata origin) {
                // This transaction will be aborted, and the handler need not hear of all that would have been in it.
                if (isTransactional && failure != null) return;
                Event event = new Event(topic, partition, timestampMs, key, value, ProducerRecords.plain(headers));
                isHolding = true;
                sentCount++;
                int slot = topic.hashCode() + Objects.hashCode(sink) & ROUTES_MAX - 1;
                Route route = routes[slot];
                if (route == null || !route.takes(event, sink, origin)) {
                    route = new Route(task, event, changelogs.contains(topic), sink, origin);
                    routes[slot] = route;
                }
                route.offset = origin == null ? -1 : origin.offset();
                producer.send(event, route);
                if (route.count != null) route.count.add();
            }

            @Override
            public int partitions(String topic) {
                try {
                    return producer.partitions(topic);
                } catch (Refused | Unreachable | KafkaException refused) {
                    throw new StreamsException("Topic " + topic + " cannot be written to: "
                            + refused.getMessage(), Translation.of(refused));
                }
            }
        };
    }

    /// What many records have in common until they are written: where they come from, and where they go.
    private final class Route implements SharedReceipt {
        private final TaskId task;
        private final String topic;
        private final boolean hasPartition;
        private final boolean wantsOffset;
        /// Null if they are no results.
        private final String sink;
        private final String inputTopic;
        private final int inputPartition;
        private final Gap gapBefore = gap;
        /// Null unless they are changes of a store.
        private final ChangelogWrites.Count count;
        /// Of the input record whose result is being sent.
        private long offset;

        Route(TaskId task, Event first, boolean wantsOffset, String sink, RecordMetadata origin) {
            this.task = task;
            this.topic = first.topic();
            this.hasPartition = first.partition() != Event.ANY;
            this.wantsOffset = wantsOffset;
            this.count = wantsOffset && sink == null && first.partition() == task.partition()
                    ? writes.of(task, new TopicPartition(topic, task.partition())) : null;
            this.sink = sink;
            this.inputTopic = origin == null ? null : origin.topic();
            this.inputPartition = origin == null ? -1 : origin.partition();
        }

        boolean takes(Event event, String itsSink, RecordMetadata origin) {
            return topic.equals(event.topic()) && hasPartition == (event.partition() != Event.ANY)
                    && Objects.equals(sink, itsSink) && gapBefore == gap
                    && (origin == null
                            || Objects.equals(inputTopic, origin.topic()) && inputPartition == origin.partition());
        }

        @Override
        public long tag() {
            return offset;
        }

        @Override
        public void written(TopicPartition partition, long writtenOffset, long timestampMs) {
            if (wantsOffset) note(partition, writtenOffset);
        }

        @Override
        public Receipt of(Event event, long inputOffset) {
            Event given = new Event(topic, hasPartition ? event.partition() : Event.ANY, event.timestampMs(),
                    event.key(), event.value(), event.headers());
            RecordOrigin origin = sink == null ? null : new RecordOrigin(inputTopic, inputPartition, inputOffset,
                    event.timestampMs(), ProducerRecords.headers(event), null, null);
            return new Errand(RecordSender.this, task, given, wantsOffset, sink, origin, gapBefore);
        }
    }

    /// All that is known of one record, for the handler.
    ///
    /// @param sink null, as is the origin, if it is not a result
    /// @param gapBefore what the transaction lacked when the record was sent; mostly null
    private record Errand(RecordSender sender, TaskId task, Event event, boolean wantsOffset, String sink,
            RecordOrigin origin, Gap gapBefore) implements Receipt {
        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {
            if (wantsOffset) sender.note(partition, offset);
        }

        @Override
        public void refused(RuntimeException why) {
            sender.failed(this, why);
        }
    }

    /// A record that a transaction lacks. A producer commits no such transaction, unless it is one of the program's
    /// own that has held the record back. To do the work again would lead to the same record, so the thread ends.
    private record Gap(TaskId task, String topic, KafkaException why) {
        StreamsException failure() {
            return new StreamsException("Task " + task + " could not write to topic " + topic + ": " + why.getMessage()
                    + ". The exception handler chose to continue, but with exactly-once a transaction with a rejected"
                    + " record cannot be committed. Remove the cause, or filter such records out before the sink.", why,
                    task);
        }
    }

    /// A record that stands for one that failed. If it is lost too, the input must not count as done.
    private record DeadLetter(RecordSender sender, TaskId task, Event event) implements Receipt {
        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {}

        @Override
        public void refused(RuntimeException why) {
            sender.fail(task, event.topic(), Translation.of(why));
        }
    }

    private void fail(TaskId task, String topic, KafkaException why) {
        fail(new StreamsException(
                "Task " + task + " could not write to topic " + topic + ": " + why.getMessage(), why, task));
    }

    private synchronized void fail(KafkaException why) {
        if (failure == null && !isGivingUp) failure = why;
    }

    private synchronized void note(TopicPartition partition, long offset) {
        if (offset < 0) lacksOffsets = true;
        lastOffsets.merge(partition, offset, Math::max);
    }

    /// On the producer's loop, or on the thread if the record was refused at once.
    private void failed(Errand errand, RuntimeException thrown) {
        lacksOffsets = true;
        KafkaException why = Refusals.forHandler(thrown);
        if (!isForHandler(errand, why)) return;
        TaskId task = errand.task();
        String topic = errand.event().topic();
        Response response;
        try {
            response = ask(errand, why);
        } catch (Throwable broken) {
            StreamsException failed = new StreamsException("The production exception handler failed for a record of"
                    + " task " + task + " that topic " + topic + " did not take: " + broken, broken, task);
            failed.addSuppressed(why);
            fail(failed);
            return;
        }
        Result result = response == null ? Result.FAIL : response.result();
        if (response != null) {
            for (ProducerRecord<byte[], byte[]> letter : response.deadLetterQueueRecords()) {
                letters.add(new DeadLetter(this, task, ProducerRecords.event(letter)));
            }
        }
        synchronized (this) {
            if (isGivingUp) return;
            if (result == Result.RESUME) {
                LOG.warn("Task {} dropped a record for topic {}, as the exception handler chose: {}", task, topic,
                        why.getMessage());
                dropped.add(task);
                if (isTransactional && gap == null) gap = new Gap(task, topic, why);
            } else if (result == Result.RETRY && why instanceof RetriableException) {
                corrupted.add(task);
            } else {
                fail(task, topic, why);
            }
        }
    }

    /// Deals with the refusals in which the program has no say.
    private synchronized boolean isForHandler(Errand errand, KafkaException why) {
        if (isGivingUp) return false;
        if (Refusals.isMigration(why)) {
            fail(new TaskMigratedException("Another instance has taken over the transactions of this thread: "
                    + why.getMessage(), why));
        } else if (errand.gapBefore() != null && Refusals.haveOneCause(why, errand.gapBefore().why())) {
            fail(errand.gapBefore().failure());
        } else if (Refusals.isHopeless(why)) {
            fail(errand.task(), errand.event().topic(), why);
        } else {
            return true;
        }
        return false;
    }

    /// @return null if the handler has no answer
    private Response ask(Errand errand, KafkaException why) {
        RecordOrigin origin = errand.origin() != null ? errand.origin() : RecordOrigin.at(-1);
        return handler.handleError(new FailureSite(origin, errand.sink(), errand.task(), null),
                ProducerRecords.of(errand.event()), why);
    }

    /// The task of each record that a handler has let go since the last call.
    synchronized List<TaskId> takeDropped() {
        if (dropped.isEmpty()) return List.of();
        List<TaskId> tasks = List.copyOf(dropped);
        dropped.clear();
        return tasks;
    }

    /// How many records the tasks have sent so far.
    long sentCount() {
        return sentCount;
    }

    /// Whether records may wait for others to go with them.
    boolean isHolding() {
        return isHolding;
    }

    /// Has them go: there are no others for now.
    void sendNow() {
        isHolding = false;
        producer.sendNow();
    }

    /// Waits until all has been written.
    ///
    /// @return the last offset of each changelog partition that was written to since the last call
    /// @throws StreamsException if something was not
    Map<TopicPartition, Long> flush() {
        flushWithLetters();
        check();
        synchronized (this) {
            Map<TopicPartition, Long> last = Map.copyOf(lastOffsets);
            Set<TaskId> truncated = writes.flushed(last, !lacksOffsets);
            lacksOffsets = false;
            if (!truncated.isEmpty()) {
                // The other tasks get their offsets with the next flush.
                lastOffsets.keySet().removeIf(each -> writes.belongsTo(each, truncated));
                throw new TaskCorruptedException(truncated);
            }
            lastOffsets.clear();
            return last;
        }
    }

    private void flushWithLetters() {
        do {
            producer.flush();
        } while (sendLetters());
    }

    /// @return whether there were any
    private boolean sendLetters() {
        boolean hasAny = false;
        for (DeadLetter each = letters.poll(); each != null; each = letters.poll()) {
            producer.send(each.event(), each);
            hasAny = true;
        }
        return hasAny;
    }

    /// Makes all that was sent be read, together with what the group has read for it.
    ///
    /// It throws if the group or the coordinator of transactions has gone on without this thread.
    ///
    /// @return false if a rebalance has just ended the generation, and the transaction is still open
    boolean commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group,
            boolean isRebalancing) {
        try {
            if (!isRebalancing) producer.commit(offsets, group);
            else if (!producer.offerCommit(offsets, group)) return false;
        } catch (RuntimeException refused) {
            Gap known = gap;
            throw known != null && Refusals.haveOneCause(refused, known.why()) ? known.failure() : refused;
        }
        gap = null;
        return true;
    }

    /// As [TaskProducer#survivesRebalances].
    boolean survivesRebalances() {
        return producer.survivesRebalances();
    }

    /// Has nobody ever read what was sent since the last commit. Without transactions it cannot be taken back, and
    /// has to arrive before stores read their changelogs to the end.
    void giveUp() {
        if (!isTransactional) {
            if (sentCount > 0) flushWithLetters();
            return;
        }
        synchronized (this) {
            isGivingUp = true;
        }
        producer.abort();
        letters.clear();
        synchronized (this) {
            isGivingUp = false;
            failure = null;
            gap = null;
            corrupted.clear();
            lastOffsets.clear();
        }
    }

    /// Throws what went wrong. What ends the thread or spoils the transaction is thrown each time, so that no later
    /// commit passes over it.
    void check() {
        sendLetters();
        throwFailure();
    }

    private synchronized void throwFailure() {
        if (failure != null) {
            KafkaException thrown = failure;
            if (!isTransactional && thrown instanceof TaskMigratedException) failure = null;
            throw thrown;
        }
        if (!corrupted.isEmpty()) {
            Set<TaskId> tasks = Set.copyOf(corrupted);
            corrupted.clear();
            throw new TaskCorruptedException(tasks);
        }
    }

    /// What records take of `buffer.memory`; 0 if a producer of the program's own does not tell. For any thread.
    long heldBytes() {
        return producer.heldBytes();
    }

    /// What the producer counts.
    Map<MetricName, ? extends Metric> metrics() {
        return producer.metrics();
    }

    @Override
    public void close() {
        try (producer) {
            // A record that ends the thread may have been refused just now, and its dead letter still has to go.
            if (!isTransactional) sendLetters();
        }
    }
}
