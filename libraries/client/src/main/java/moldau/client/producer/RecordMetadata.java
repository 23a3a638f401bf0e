package moldau.client.producer;

import moldau.client.TopicPartition;

/// The topic, partition, offset and timestamp of a record that was written.
public final class RecordMetadata {
    public static final int UNKNOWN_PARTITION = -1;
    private static final long NONE = -1;

    private final TopicPartition partition;
    private final long offset;
    private final long timestamp;
    private final int serializedKeySize;
    private final int serializedValueSize;

    /// Creates the metadata of one record in a batch.
    ///
    /// @param baseOffset the batch's first offset, or -1 if the broker did not report it
    /// @param batchIndex the record's index in the batch
    public RecordMetadata(
            TopicPartition topicPartition, long baseOffset, int batchIndex, long timestamp,
            int serializedKeySize, int serializedValueSize) {
        this.partition = topicPartition;
        this.offset = baseOffset == NONE ? NONE : baseOffset + Math.max(batchIndex, 0);
        this.timestamp = timestamp;
        this.serializedKeySize = serializedKeySize;
        this.serializedValueSize = serializedValueSize;
    }

    public boolean hasOffset() {
        return offset != NONE;
    }

    public long offset() {
        return offset;
    }

    public boolean hasTimestamp() {
        return timestamp != NONE;
    }

    public long timestamp() {
        return timestamp;
    }

    public int serializedKeySize() {
        return serializedKeySize;
    }

    public int serializedValueSize() {
        return serializedValueSize;
    }

    public String topic() {
        return partition.topic();
    }

    public int partition() {
        return partition.partition();
    }

    @Override
    public String toString() {
        return partition + "@" + offset;
    }
}
