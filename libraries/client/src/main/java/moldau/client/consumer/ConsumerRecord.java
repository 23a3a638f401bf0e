package moldau.client.consumer;

import java.util.Optional;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;

/// A record that was read, and where it lay.
public class ConsumerRecord<K, V> {
    public static final long NO_TIMESTAMP = -1;
    /// Size of a key or value that is null.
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

    /// A record without a time and headers, as tests want it.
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

    /// The key, or null for none.
    public K key() {
        return key;
    }

    /// The value; null says that the key is deleted.
    public V value() {
        return value;
    }

    public long offset() {
        return offset;
    }

    /// Milliseconds since 1970, of the clock that [#timestampType] says.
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

    /// How often a share group has given this record out, if it came from one.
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
