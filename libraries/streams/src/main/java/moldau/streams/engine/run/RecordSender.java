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

/// Sends the output records of one thread's tasks. A failed send goes to the `ProductionExceptionHandler`. Unless that
/// chooses to continue, the thread's next [#check] or [#flush] throws.
final class RecordSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordSender.class);
    /// The size of each task's cache of [Route]s. It must be a power of two.
    private static final int ROUTES_MAX = 64;

    private final TaskProducer producer;
    private final ProductionExceptionHandler handler;
    /// The last acknowledged offset of each changelog partition.
    private final Map<TopicPartition, Long> lastOffsets = new HashMap<>();
    private final ChangelogWrites writes = new ChangelogWrites();
    /// The changelogs that a flush has found truncated. Only the stream thread uses this field.
    private final List<TopicPartition> truncated = new ArrayList<>();
    /// Whether a record since the last flush has failed, or was acknowledged without its offset.
    private volatile boolean lacksOffsets;
    private final boolean isTransactional;
    /// Whether a record was sent since the last [#sendNow]. Only the stream thread uses this field.
    private boolean isHolding;
    private long sentCount;
    private volatile KafkaException failure;
    /// The first failed record of the open transaction that the handler chose to skip; null if there is none.
    private volatile Gap gap;
    private final List<TaskId> dropped = new ArrayList<>();
    /// Dead-letter records that the stream thread has yet to send. The producer's network thread must not send them,
    /// because a send can block on that thread.
    private final Queue<DeadLetter> letters = new ConcurrentLinkedQueue<>();
    /// True while the transaction is being aborted. Its pending sends then fail, and those failures are ignored.
    private boolean isAborting;
    private final Set<TaskId> corrupted = new HashSet<>();

    /// @param isTransactional whether records are sent in transactions, for exactly-once
    RecordSender(TaskProducer producer, ProductionExceptionHandler handler, boolean isTransactional) {
        this.isTransactional = isTransactional;
        this.producer = producer;
        this.handler = handler;
    }

    /// Tells how far a task that begins to run has a changelog.
    void continues(TopicPartition changelog, long lastOffset) {
        writes.of(changelog).startAfter(lastOffset);
    }

    /// Returns the output through which one task sends records.
    ///
    /// @param changelogs the task's changelog topics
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
                // This transaction will be aborted, so further records are dropped instead of each failing in the
                // handler.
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
            public boolean mayLoseSomeRecords() {
                return !isTransactional;
            }

            @Override
            public boolean awaitSent() {
                flushWithLetters();
                return !hasFailed();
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

    /// A send callback that is shared by all records with the same input partition, sink and destination topic.
    private final class Route implements SharedReceipt {
        private final TaskId task;
        private final String topic;
        private final boolean hasPartition;
        private final boolean wantsOffset;
        /// The name of the sink node. Null for records that no sink wrote, such as changelog records.
        private final String sink;
        private final String inputTopic;
        private final int inputPartition;
        private final Gap gapBefore = gap;
        /// Null unless they are changes of a store.
        private final ChangelogWrites.Count count;
        /// The offset of the input record whose result is being sent.
        private long offset;

        Route(TaskId task, Event first, boolean wantsOffset, String sink, RecordMetadata origin) {
            this.task = task;
            this.topic = first.topic();
            this.hasPartition = first.partition() != Event.ANY;
            this.wantsOffset = wantsOffset;
            this.count = wantsOffset && sink == null && first.partition() == task.partition()
                    ? writes.of(new TopicPartition(topic, task.partition())) : null;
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
            return new SentRecord(RecordSender.this, task, given, wantsOffset, sink, origin, gapBefore);
        }
    }

    /// The send callback of a single record, with the context that the exception handler needs.
    ///
    /// @param sink null, like `origin`, if no sink wrote the record
    /// @param gapBefore a record that this transaction had already skipped when this one was sent; usually null
    private record SentRecord(RecordSender sender, TaskId task, Event event, boolean wantsOffset, String sink,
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

    /// A failed record that the handler skipped within a transaction. Such a transaction cannot commit, unless a custom
    /// producer rejected the record without sending it. Reprocessing would fail the same way, so the thread dies.
    private record Gap(TaskId task, String topic, KafkaException why) {
        StreamsException failure() {
            return new StreamsException("Task " + task + " could not write to topic " + topic + ": " + why.getMessage()
                    + ". The exception handler chose to continue, but with exactly-once a transaction with a rejected"
                    + " record cannot be committed. Remove the cause, or filter such records out before the sink.", why,
                    task);
        }
    }

    /// A dead-letter record for a failed send. If it also fails, the input offset must not be committed.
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
        if (failure == null && !isAborting) failure = why;
    }

    private synchronized void note(TopicPartition partition, long offset) {
        if (offset < 0) lacksOffsets = true;
        lastOffsets.merge(partition, offset, Math::max);
    }

    /// Handles a failed send. Runs on the producer's network thread, or on the stream thread if the send failed at
    /// once.
    private void failed(SentRecord sent, RuntimeException thrown) {
        lacksOffsets = true;
        KafkaException why = ClientErrors.forHandler(thrown);
        if (!isForHandler(sent, why)) return;
        TaskId task = sent.task();
        String topic = sent.event().topic();
        Response response;
        try {
            response = callExceptionHandler(sent, why);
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
            if (isAborting) return;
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

    /// Whether a failure goes to the exception handler. Fencing and fatal errors bypass it, and are recorded here.
    private synchronized boolean isForHandler(SentRecord sent, KafkaException why) {
        if (isAborting) return false;
        if (ClientErrors.isMigration(why)) {
            fail(ClientErrors.migration(why));
        } else if (sent.gapBefore() != null && ClientErrors.haveOneCause(why, sent.gapBefore().why())) {
            fail(sent.gapBefore().failure());
        } else if (ClientErrors.isFatal(why)) {
            fail(sent.task(), sent.event().topic(), why);
        } else {
            return true;
        }
        return false;
    }

    /// Calls the production exception handler, which may return null.
    private Response callExceptionHandler(SentRecord sent, KafkaException why) {
        RecordOrigin origin = sent.origin() != null ? sent.origin() : RecordOrigin.at(-1);
        return handler.handleError(new FailureSite(origin, sent.sink(), sent.task(), null),
                ProducerRecords.of(sent.event()), why);
    }

    /// Returns the task of each record that the handler has skipped since the last call.
    synchronized List<TaskId> takeDropped() {
        if (dropped.isEmpty()) return List.of();
        List<TaskId> tasks = List.copyOf(dropped);
        dropped.clear();
        return tasks;
    }

    /// Returns the changelogs that were found truncated since the last call.
    List<TopicPartition> takeTruncated() {
        if (truncated.isEmpty()) return List.of();
        List<TopicPartition> found = List.copyOf(truncated);
        truncated.clear();
        return found;
    }

    /// How many records the tasks have sent so far.
    long sentCount() {
        return sentCount;
    }

    /// Whether records may still be lingering in the producer.
    boolean isHolding() {
        return isHolding;
    }

    /// Sends lingering records immediately, because no more are expected for now.
    void sendNow() {
        isHolding = false;
        producer.sendNow();
    }

    /// Waits until all sent records are acknowledged.
    ///
    /// @return the last offset of each changelog partition that was written to since the last call
    /// @throws StreamsException if a send has failed
    Map<TopicPartition, Long> flush() {
        flushWithLetters();
        check();
        synchronized (this) {
            Map<TopicPartition, Long> last = Map.copyOf(lastOffsets);
            truncated.addAll(writes.flushed(last, !lacksOffsets));
            lacksOffsets = false;
            lastOffsets.clear();
            return last;
        }
    }

    private void flushWithLetters() {
        do {
            producer.flush();
        } while (sendLetters());
    }

    /// Sends the queued dead-letter records, and returns whether there were any.
    private boolean sendLetters() {
        boolean hasAny = false;
        for (DeadLetter each = letters.poll(); each != null; each = letters.poll()) {
            producer.send(each.event(), each);
            hasAny = true;
        }
        return hasAny;
    }

    /// Commits the transaction together with the consumed offsets. Throws if the group coordinator or the transaction
    /// coordinator has fenced this thread.
    ///
    /// @return false if a rebalance has just ended the generation, and the transaction is still open
    boolean commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group,
            boolean isRebalancing) {
        try {
            if (!isRebalancing) producer.commit(offsets, group);
            else if (!producer.offerCommit(offsets, group)) return false;
        } catch (RuntimeException refused) {
            Gap known = gap;
            throw known != null && ClientErrors.haveOneCause(refused, known.why()) ? known.failure() : refused;
        }
        gap = null;
        return true;
    }

    /// Whether the transaction stays open when a rebalance rejects its offsets.
    boolean survivesRebalances() {
        return producer.survivesRebalances();
    }

    /// Aborts the open transaction. Without transactions, sent records cannot be undone, so they are flushed instead:
    /// they must be in the changelogs before stores are restored.
    void giveUp() {
        if (!isTransactional) {
            if (sentCount > 0) flushWithLetters();
            return;
        }
        synchronized (this) {
            isAborting = true;
        }
        producer.abort();
        letters.clear();
        synchronized (this) {
            isAborting = false;
            failure = null;
            gap = null;
            corrupted.clear();
            lastOffsets.clear();
        }
    }

    /// Throws any pending send failure. One that is fatal to the thread or the transaction is thrown on every call, so
    /// that no later commit can succeed.
    void check() {
        sendLetters();
        throwFailure();
    }

    private synchronized boolean hasFailed() {
        return failure != null || !corrupted.isEmpty();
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

    /// Returns the used bytes of `buffer.memory`, or 0 if a custom producer has no such metrics. Callable from any
    /// thread.
    long heldBytes() {
        return producer.heldBytes();
    }

    /// Returns the producer's metrics.
    Map<MetricName, ? extends Metric> metrics() {
        return producer.metrics();
    }

    @Override
    public void close() {
        try (producer) {
            // The send that killed the thread may have just failed, and its dead-letter record must still be sent.
            if (!isTransactional) sendLetters();
        }
    }
}
