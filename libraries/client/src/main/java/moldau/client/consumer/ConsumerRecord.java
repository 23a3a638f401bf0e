package moldau.client.consumer;

import java.util.Optional;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;

/// A record that was read, with its topic, partition and offset.
public class ConsumerRecord<K, V> {
    public static final long NO_TIMESTAMP = -1;
    /// The size that is reported for a null key or value.
    public static final int NULL_SIZE = -1;

    private final String topic;
    private final int partition;
    private final long offset;
    private final long timestamp;
    private final TimestampType timestampType;
    private final int serializedKeySize;
    private final int serializedValueSize;
    private final Headers headers;
    private final K key;
    private final V value;
    private final Optional<Integer> leaderEpoch;
    private final Optional<Short> deliveryCount;

    /// Creates a record without a timestamp or headers, for tests.
    public ConsumerRecord(String topic, int partition, long offset, K key, V value) {
        this(topic, partition, offset, NO_TIMESTAMP, TimestampType.NO_TIMESTAMP_TYPE, NULL_SIZE,
                NULL_SIZE, key, value, new RecordHeaders(), Optional.empty());
    }

    public ConsumerRecord(
            String topic, int partition, long offset, long timestamp, TimestampType timestampType,
            int serializedKeySize, int serializedValueSize, K key, V value, Headers headers,
            Optional<Integer> leaderEpoch) {
        this(topic, partition, offset, timestamp, timestampType, serializedKeySize,
                serializedValueSize, key, value, headers, leaderEpoch, Optional.empty());
    }

    public ConsumerRecord(
            String topic, int partition, long offset, long timestamp, TimestampType timestampType,
            int serializedKeySize, int serializedValueSize, K key, V value, Headers headers,
            Optional<Integer> leaderEpoch, Optional<Short> deliveryCount) {
        if (topic == null) throw new IllegalArgumentException("A record's topic cannot be null");
        if (headers == null) {
            throw new IllegalArgumentException("A record's headers cannot be null");
        }
        this.topic = topic;
        this.partition = partition;
        this.offset = offset;
        this.timestamp = timestamp;
        this.timestampType = timestampType;
        this.serializedKeySize = serializedKeySize;
        this.serializedValueSize = serializedValueSize;
        this.key = key;
        this.value = value;
        this.headers = headers;
        this.leaderEpoch = leaderEpoch;
        this.deliveryCount = deliveryCount;
    }

    public String topic() {
        return topic;
    }

    public int partition() {
        return partition;
    }

    public Headers headers() {
        return headers;
    }

    /// Returns the key, which may be null.
    public K key() {
        return key;
    }

    /// Returns the value, which is null for a tombstone.
    public V value() {
        return value;
    }

    public long offset() {
        return offset;
    }

    /// Returns the timestamp in epoch milliseconds. [#timestampType] says whether the producer or the broker set it.
    public long timestamp() {
        return timestamp;
    }

    public TimestampType timestampType() {
        return timestampType;
    }

    public int serializedKeySize() {
        return serializedKeySize;
    }

    public int serializedValueSize() {
        return serializedValueSize;
    }

    public Optional<Integer> leaderEpoch() {
        return leaderEpoch;
    }

    /// Returns how often a share group has delivered this record. It is empty for other consumers.
    public Optional<Short> deliveryCount() {
        return deliveryCount;
    }

    @Override
    public String toString() {
        return "ConsumerRecord(topic = " + topic + ", partition = " + partition
                + ", leaderEpoch = " + leaderEpoch.orElse(null) + ", offset = " + offset + ", "
                + timestampType + " = " + timestamp + ", deliveryCount = "
                + deliveryCount.orElse(null) + ", serialized key size = " + serializedKeySize
                + ", serialized value size = " + serializedValueSize + ", headers = " + headers
                + ", key = " + key + ", value = " + value + ")";
    }
}
