package moldau.streams.test;

import java.time.Instant;
import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;

/// A record to pipe into a topology, or one that came out. Equal if key, value, headers and time
/// are.
public class TestRecord<K, V> {
    private final Headers headers;
    private final K key;
    private final V value;
    private final Instant recordTime;

    /// @param recordTime null: the input topic's next time
    public TestRecord(K key, V value, Headers headers, Instant recordTime) {
        this.key = key;
        this.value = value;
        this.headers = new RecordHeaders(headers);
        this.recordTime = recordTime;
    }

    public TestRecord(K key, V value, Headers headers, Long timestampMs) {
        this(key, value, headers, instant(timestampMs));
    }

    private static Instant instant(Long timestampMs) {
        if (timestampMs == null) return null;
        if (timestampMs < 0) {
            throw new IllegalArgumentException(
                    "The time of a record is 0 or later, or null for the topic's next; not " + timestampMs);
        }
        return Instant.ofEpochMilli(timestampMs);
    }

    public TestRecord(K key, V value, Instant recordTime) {
        this(key, value, null, recordTime);
    }

    public TestRecord(K key, V value, Headers headers) {
        this(key, value, headers, (Instant) null);
    }

    public TestRecord(K key, V value) {
        this(key, value, null, (Instant) null);
    }

    public TestRecord(V value) {
        this(null, value);
    }

    public TestRecord(ConsumerRecord<K, V> record) {
        this(record.key(), record.value(), record.headers(), record.timestamp());
    }

    public TestRecord(ProducerRecord<K, V> record) {
        this(record.key(), record.value(), record.headers(), record.timestamp());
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

    /// Null if the record has no time of its own.
    public Long timestamp() {
        return recordTime == null ? null : recordTime.toEpochMilli();
    }

    public Headers getHeaders() {
        return headers;
    }

    public K getKey() {
        return key;
    }

    public V getValue() {
        return value;
    }

    public Instant getRecordTime() {
        return recordTime;
    }

    @Override
    public String toString() {
        return "TestRecord[key=" + key + ", value=" + value + ", headers=" + headers
                + ", recordTime=" + recordTime + "]";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TestRecord<?, ?> that && Objects.equals(headers, that.headers)
                && Objects.equals(key, that.key) && Objects.equals(value, that.value)
                && Objects.equals(recordTime, that.recordTime);
    }

    @Override
    public int hashCode() {
        return Objects.hash(headers, key, value, recordTime);
    }

    /// Whether key, value, headers and time are equal; a record of a test has no partition.
    public boolean equalsIgnorePartition(TestRecord<? extends K, ? super V> other) {
        return equals(other);
    }
}
