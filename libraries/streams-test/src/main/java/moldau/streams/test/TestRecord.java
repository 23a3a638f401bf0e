package moldau.streams.test;

import java.time.Instant;
import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.producer.ProducerRecord;

/// An input or output record of a topology test. Records are equal if their keys, values, headers and timestamps are.
public class TestRecord<K, V> {
    private final Headers headers;
    private final K key;
    private final V value;
    private final Instant recordTime;

    /// Creates a record.
    ///
    /// @param recordTime null for the input topic's next timestamp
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

    /// Returns the timestamp, or null if the record has none.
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

    /// Returns whether the keys, values, headers and timestamps are equal. A test record has no partition.
    public boolean equalsIgnorePartition(TestRecord<? extends K, ? super V> other) {
        return equals(other);
    }
}
