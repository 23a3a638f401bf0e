package moldau.streams.processor.api;

import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.errors.StreamsException;

/// A record that passes through a topology. The `with` methods return changed copies.
public class Record<K, V> implements ReadOnlyRecord<K, V> {
    private final K key;
    private final V value;
    private final long timestamp;
    private final Headers headers;

    /// Creates a record.
    ///
    /// @param timestamp must not be negative
    /// @param headers are copied; may be null
    public Record(K key, V value, long timestamp, Headers headers) {
        if (timestamp < 0) throw negative(timestamp);
        this.key = key;
        this.value = value;
        this.timestamp = timestamp;
        this.headers = new RecordHeaders(headers);
    }

    public Record(K key, V value, long timestamp) {
        if (timestamp < 0) throw negative(timestamp);
        this.key = key;
        this.value = value;
        this.timestamp = timestamp;
        this.headers = new RecordHeaders();
    }

    static StreamsException negative(long timestamp) {
        return new StreamsException("The record cannot be created", new IllegalArgumentException(
                "Its timestamp must be 0 or more, not " + timestamp));
    }

    @Override
    public K key() {
        return key;
    }

    @Override
    public V value() {
        return value;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public Headers headers() {
        return headers;
    }

    public <NewK> Record<NewK, V> withKey(NewK key) {
        return new Record<>(key, value, timestamp, headers);
    }

    public <NewV> Record<K, NewV> withValue(NewV value) {
        return new Record<>(key, value, timestamp, headers);
    }

    public Record<K, V> withTimestamp(long timestamp) {
        return new Record<>(key, value, timestamp, headers);
    }

    public Record<K, V> withHeaders(Headers headers) {
        return new Record<>(key, value, timestamp, headers);
    }

    @Override
    public String toString() {
        return "Record{key=" + key + ", value=" + value + ", timestamp=" + timestamp + ", headers="
                + headers + "}";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Record<?, ?> that && timestamp == that.timestamp
                && Objects.equals(key, that.key) && Objects.equals(value, that.value)
                && Objects.equals(headers, that.headers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, value, timestamp, headers);
    }
}
