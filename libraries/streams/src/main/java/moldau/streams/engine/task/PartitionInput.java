package moldau.streams.engine.task;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Deserializer;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.TracingAgent;
import moldau.streams.engine.metrics.TaskMeters;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.api.Record;

/// The queue of one input partition, with its deserialized head record and its partition time.
final class PartitionInput {
    /// The approximate heap overhead of a record or a header, in addition to its key and value.
    private static final int RECORD_BYTES = 128;

    final TopicPartition partition;
    private final StreamTask task;
    private final String source;
    private final Deserializer<Object> keyDeserializer;
    private final Deserializer<Object> valueDeserializer;
    /// Null for a global store, whose records keep their own timestamps as in Kafka Streams.
    private final TimestampExtractor extractor;
    private final boolean ownTimestamp;
    private final TaskStep[] children;
    private final TaskMeters.NodeMeters nodeMeters;
    private final TaskMeters.TopicMeters topicMeters;
    private final ArrayDeque<ConsumerRecord<byte[], byte[]>> waiting = new ArrayDeque<>();
    private final AtomicLong inProcess;

    private long waitingBytes;
    private ConsumerRecord<byte[], byte[]> head;
    private Record<Object, Object> headRecord;
    /// The largest timestamp taken from the partition; -1 if none was.
    private long partitionTimeMs = -1;
    /// The offset after the last record that was deserialized or skipped; -1 before the first.
    private long next = -1;
    /// The leader epoch of the batch before [#next], if it is known.
    private Optional<Integer> epoch = Optional.empty();
    /// Whether the consumer's lag on this partition is zero.
    boolean caughtUp;
    /// The `max.task.idle.ms` deadline for the empty queue; -1 if the task is not idling on it.
    long deadlineMs = -1;

    PartitionInput(StreamTask task, TopicPartition partition, TopologyNode.Source node, List<TaskStep> children) {
        this.task = task;
        this.partition = partition;
        this.inProcess = task.pending.inProcess(partition);
        this.source = node.name();
        NodeSerdes serdes = new NodeSerdes(task, node.name());
        keyDeserializer = serdes.deserializer(node.reading().keyDeserializer(), true);
        valueDeserializer = serdes.deserializer(node.reading().valueDeserializer(), false);
        if (task.isGlobal()) extractor = null;
        else extractor = node.reading().extractor() != null ? node.reading().extractor() : task.stores.extractor();
        ownTimestamp = extractor == null || Extractors.takeOwnTimestamp(extractor);
        this.nodeMeters = task.meters.node(source, true);
        this.topicMeters = task.meters.consumed(source, partition.topic());
        this.children = children.toArray(TaskStep[]::new);
    }

    void add(List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> each : records) {
            waiting.add(each);
            waitingBytes += bytes(each);
        }
        advance();
    }

    /// Drops the queued records from `offset` on, after a log truncation. Processing them would commit their offsets,
    /// and a restart would then skip the records that have replaced them.
    void cutAt(long offset) {
        while (!waiting.isEmpty() && waiting.getLast().offset() >= offset) waitingBytes -= bytes(waiting.removeLast());
        if (offset >= next) return;
        if (head != null && head.offset() >= offset) clear();
        next = offset;
        epoch = Optional.empty();
        task.progressed();
    }

    private static long bytes(ConsumerRecord<byte[], byte[]> raw) {
        long bytes = (long) RECORD_BYTES + raw.serializedKeySize() + raw.serializedValueSize();
        for (var each : raw.headers().toArray()) {
            bytes += RECORD_BYTES + (each.value() == null ? 0 : each.value().length);
        }
        return bytes;
    }

    long bytes() {
        return waitingBytes + (head == null ? 0 : bytes(head));
    }

    int size() {
        return waiting.size() + (head == null ? 0 : 1);
    }

    boolean isEmpty() {
        return head == null;
    }

    long headTimestamp() {
        return headRecord.timestamp();
    }

    long partitionTimeMs() {
        return partitionTimeMs;
    }

    void partitionTimeMs(long restored) {
        partitionTimeMs = Math.max(partitionTimeMs, restored);
    }

    /// Advances to the consumer's position if the queue is empty, so that offsets without records are committed too.
    void position(long position) {
        if (head != null || position <= next) return;
        next = position;
        epoch = Optional.empty();
        task.progressed();
    }

    /// Returns the offset to commit, from which a restarted task would resume; -1 if nothing was read.
    long next() {
        return head == null ? next : head.offset();
    }

    /// The leader epoch to commit with [#next()], by which the task's next owner detects a truncation.
    Optional<Integer> nextEpoch() {
        return head == null ? epoch : head.leaderEpoch();
    }

    void learnEpoch(OffsetAndMetadata position) {
        if (position.offset() == next && epoch.isEmpty()) epoch = position.leaderEpoch();
    }

    /// Reads the next record that is not dropped.
    private void advance() {
        while (head == null) {
            ConsumerRecord<byte[], byte[]> raw = waiting.poll();
            if (raw == null) return;
            waitingBytes -= bytes(raw);
            next = raw.offset() + 1;
            epoch = raw.leaderEpoch();
            Record<Object, Object> record = read(raw);
            if (record != null) {
                head = raw;
                headRecord = record;
            }
        }
    }

    private Record<Object, Object> read(ConsumerRecord<byte[], byte[]> raw) {
        Headers headers = raw.headers();
        Object key;
        Object value;
        try {
            key = keyDeserializer.deserialize(raw.topic(), headers, raw.key());
            value = valueDeserializer.deserialize(raw.topic(), headers, raw.value());
        } catch (Exception thrown) {
            task.failures.reading(source, raw, thrown);
            task.progressed();
            return null;
        }
        long timestamp = raw.timestamp();
        if (!ownTimestamp || timestamp < 0) {
            timestamp = extractor == null ? 0 : extract(RawRecords.read(raw, key, value));
        }
        if (timestamp < 0) {
            task.meters.dropped();
            task.progressed();
            return null;
        }
        return new Record<>(key, value, timestamp, headers);
    }

    private long extract(ConsumerRecord<Object, Object> record) {
        try {
            return extractor.extract(record, partitionTimeMs);
        } catch (Exception thrown) {
            throw UserCode.ofTask(extractor.getClass().getName() + " failed to extract the timestamp of record "
                    + record.topic() + "-" + record.partition() + " offset " + record.offset(), thrown);
        }
    }

    /// Forwards the head record to the children of the source node.
    void process(CurrentRecord now) {
        ConsumerRecord<byte[], byte[]> raw = head;
        Record<Object, Object> record = headRecord;
        head = null;
        headRecord = null;
        partitionTimeMs = Math.max(partitionTimeMs, record.timestamp());
        now.streamTimeMs = Math.max(now.streamTimeMs, record.timestamp());
        now.begin(raw, record);
        inProcess.setRelease(raw.offset());
        topicMeters.passed(raw.key(), raw.value(), raw.headers());
        nodeMeters.reached(now.wallClockMs - record.timestamp());
        if (TracingAgent.IS_PRESENT) forwardTraced(raw, record);
        else forward(record);
        inProcess.setRelease(PendingRecords.NONE);
        advance();
    }

    private void forward(Record<Object, Object> record) {
        for (TaskStep child : children) child.process(record);
    }

    private void forwardTraced(ConsumerRecord<byte[], byte[]> raw, Record<Object, Object> record) {
        new moldau.streams.processor.internals.StreamTask(
                RawRecords.read(raw, record.key(), record.value()), source, () -> forward(record)).process();
    }

    void clear() {
        waiting.clear();
        waitingBytes = 0;
        head = null;
        headRecord = null;
    }
}
