package moldau.streams.engine.run;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.InvalidPidMappingException;
import moldau.client.common.errors.InvalidProducerEpochException;
import moldau.client.common.errors.ProducerFencedException;
import moldau.client.common.errors.RetriableException;
import moldau.client.common.errors.Translation;
import moldau.client.common.errors.UnknownProducerIdException;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.producer.ProducerRecord;
import moldau.streams.engine.task.TaskOutput;
import moldau.streams.errors.ProductionExceptionHandler;
import moldau.streams.errors.ProductionExceptionHandler.Response;
import moldau.streams.errors.ProductionExceptionHandler.Result;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.processor.TaskId;
import moldau.wire.batch.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends the records of one thread's tasks. What failed is asked of the program's handler; if that
/// does not let it pass, the next call of the thread throws.
final class RecordSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RecordSender.class);

    private final Producer producer;
    private final ProductionExceptionHandler handler;
    /// Offsets of the last records by partition, for topics whose offsets are wanted.
    private final Map<TopicPartition, Long> lastOffsets = new HashMap<>();
    private final boolean isTransactional;
    /// Whether something was sent since [#sendNow]. Of the thread alone.
    private boolean isHolding;
    private KafkaException failure;
    /// What is given up is refused, too; that is no news.
    private boolean isGivingUp;
    private final Set<TaskId> corrupted = new HashSet<>();

    /// @param isTransactional whether all is to be read once it is committed, and not before
    RecordSender(Producer producer, ProductionExceptionHandler handler, boolean isTransactional) {
        this.isTransactional = isTransactional;
        this.producer = producer;
        this.handler = handler;
    }

    /// Where one task's records go.
    ///
    /// @param changelogs topics that it keeps its stores in
    TaskOutput of(TaskId task, Set<String> changelogs) {
        return new TaskOutput() {
            @Override
            public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
                    Headers headers) {
                Event event = new Event(topic, partition, timestampMs, key, value, wire(headers));
                isHolding = true;
                producer.send(event, new Errand(RecordSender.this, task, event, changelogs.contains(topic)));
            }

            @Override
            public int partitions(String topic) {
                try {
                    return producer.partitions(topic);
                } catch (Refused | Unreachable refused) {
                    throw new StreamsException("Topic " + topic + " cannot be written to: "
                            + refused.getMessage(), Translation.of(refused));
                }
            }
        };
    }

    private static List<Header> wire(Headers headers) {
        if (headers == null) return List.of();
        List<Header> all = null;
        for (var each : headers) {
            if (all == null) all = new ArrayList<>();
            all.add(Header.of(each.key(), each.value()));
        }
        return all == null ? List.of() : all;
    }

    /// What is remembered of a record until it is written.
    private record Errand(RecordSender sender, TaskId task, Event event, boolean wantsOffset) implements Receipt {
        @Override
        public void written(TopicPartition partition, long offset, long timestampMs) {
            if (wantsOffset) sender.note(partition, offset);
        }

        @Override
        public void refused(RuntimeException why) {
            sender.failed(task, event, why);
        }
    }

    private synchronized void note(TopicPartition partition, long offset) {
        lastOffsets.merge(partition, offset, Math::max);
    }

    /// On the producer's loop.
    private void failed(TaskId task, Event event, RuntimeException thrown) {
        KafkaException why = Translation.of(thrown);
        synchronized (this) {
            if (isGivingUp || isTransactional && failure != null) return;
            if (isFenced(why)) {
                failure = new TaskMigratedException("Another instance has taken over the transactions of"
                        + " this thread: " + why.getMessage(), why);
                return;
            }
        }
        Response response;
        try {
            response = handler.handleError(new SendContext(task), record(event), why);
        } catch (RuntimeException broken) {
            LOG.error("The production exception handler failed itself", broken);
            response = null;
        }
        if (response != null) {
            for (ProducerRecord<byte[], byte[]> letter : response.deadLetterQueueRecords()) {
                producer.send(event(letter)).exceptionally(lost -> {
                    LOG.error("A record for the dead-letter topic was lost", lost);
                    return null;
                });
            }
        }
        if (response != null && response.result() == Result.RESUME) {
            LOG.warn("Task {} lost a record for topic {}, as the handler allows: {}",
                    task, event.topic(), why.getMessage());
            return;
        }
        synchronized (this) {
            if (response != null && response.result() == Result.RETRY && why instanceof RetriableException) {
                corrupted.add(task);
            } else if (failure == null) {
                failure = new StreamsException("Task " + task + " could not write to topic "
                        + event.topic() + ": " + why.getMessage(), why);
            }
        }
    }

    private static ProducerRecord<byte[], byte[]> record(Event event) {
        RecordHeaders headers = new RecordHeaders();
        for (Header each : event.headers()) {
            ByteBuffer value = each.value();
            byte[] bytes = value == null ? null : new byte[value.remaining()];
            if (bytes != null) value.get(value.position(), bytes);
            headers.add(each.key(), bytes);
        }
        return new ProducerRecord<>(event.topic(), event.partition() < 0 ? null : event.partition(),
                event.timestampMs() < 0 ? null : event.timestampMs(), event.key(), event.value(), headers);
    }

    private static Event event(ProducerRecord<byte[], byte[]> letter) {
        return new Event(letter.topic(), letter.partition() == null ? Event.ANY : letter.partition(),
                letter.timestamp() == null ? Event.NOW : letter.timestamp(), letter.key(), letter.value(),
                wire(letter.headers()));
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
        producer.flush();
        check();
        synchronized (this) {
            Map<TopicPartition, Long> last = Map.copyOf(lastOffsets);
            lastOffsets.clear();
            return last;
        }
    }

    private static boolean isFenced(KafkaException why) {
        return why instanceof ProducerFencedException || why instanceof InvalidProducerEpochException
                || why instanceof InvalidPidMappingException || why instanceof UnknownProducerIdException;
    }

    /// Makes all that was sent be read, together with what the group has read for it.
    ///
    /// @throws Refused if the group or the coordinator of transactions has gone on without this thread
    void commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
        if (!offsets.isEmpty()) producer.sendOffsetsToTransaction(offsets, group);
        producer.commitTransaction();
    }

    /// Has nobody ever read what was sent since the last commit.
    void giveUp() {
        if (!isTransactional) return;
        synchronized (this) {
            isGivingUp = true;
        }
        producer.initTransactions();
        synchronized (this) {
            isGivingUp = false;
            failure = null;
            corrupted.clear();
            lastOffsets.clear();
        }
    }

    /// Throws what went wrong since the last call.
    synchronized void check() {
        if (failure != null) {
            KafkaException thrown = failure;
            failure = null;
            throw thrown;
        }
        if (!corrupted.isEmpty()) {
            Set<TaskId> tasks = Set.copyOf(corrupted);
            corrupted.clear();
            throw new TaskCorruptedException(tasks);
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
