package moldau.client.producer;

import java.util.Objects;
import moldau.client.common.header.Header;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;

/// A record to send. Without a partition, the key decides where it goes. Without a timestamp, it gets the time of
/// sending.
public class ProducerRecord<K, V> {
    private final String topic;
    private final Integer partition;
    private final Headers headers;
    private final K key;
    private final V value;
    private final Long timestamp;

    public ProducerRecord(
            String topic, Integer partition, Long timestamp, K key, V value,
            Iterable<Header> headers) {
        if (topic == null) throw new IllegalArgumentException("A record needs a topic, not null");
        if (timestamp != null && timestamp < 0) {
            throw new IllegalArgumentException("A timestamp must be null or at least 0: " + timestamp);
        }
        if (partition != null && partition < 0) {
            throw new IllegalArgumentException("A partition must be null or at least 0: " + partition);
        }
        this.topic = topic;
        this.partition = partition;
        this.key = key;
        this.value = value;
        this.timestamp = timestamp;
        this.headers = new RecordHeaders(headers);
    }

    public ProducerRecord(String topic, Integer partition, Long timestamp, K key, V value) {
        this(topic, partition, timestamp, key, value, null);
    }

    public ProducerRecord(
            String topic, Integer partition, K key, V value, Iterable<Header> headers) {
        this(topic, partition, null, key, value, headers);
    }

    public ProducerRecord(String topic, Integer partition, K key, V value) {
        this(topic, partition, null, key, value, null);
    }

    public ProducerRecord(String topic, K key, V value) {
        this(topic, null, null, key, value, null);
    }

    public ProducerRecord(String topic, V value) {
        this(topic, null, null, null, value, null);
    }

    public String topic() {
        return topic;
    }

    public Headers headers() {
        return headers;
    }

    public K key() {
        return key;
    }

    public V value() {
        return value;
    }

    /// Returns the timestamp in epoch milliseconds, or null for the time of sending.
    public Long timestamp() {
        return timestamp;
    }

    /// Returns the partition, or null if the key decides.
    public Integer partition() {
        return partition;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof ProducerRecord<?, ?> that
                && topic.equals(that.topic) && Objects.equals(partition, that.partition)
                && headers.equals(that.headers) && Objects.equals(key, that.key)
                && Objects.equals(value, that.value) && Objects.equals(timestamp, that.timestamp);
    }

    @Override
    public int hashCode() {
        return Objects.hash(topic, partition, headers, key, value, timestamp);
    }

    @Override
    public String toString() {
        return "ProducerRecord(topic=" + topic + ", partition=" + partition + ", headers="
                + headers + ", key=" + key + ", value=" + value + ", timestamp=" + timestamp + ")";
    }
}
