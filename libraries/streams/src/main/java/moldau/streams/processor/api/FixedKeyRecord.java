package moldau.streams.processor.api;

import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;

/// A record whose key cannot be changed.
public final class FixedKeyRecord<K, V> {
    private final K key;
    private final V value;
    private final long timestamp;
    private final Headers headers;

    FixedKeyRecord(K key, V value, long timestamp, Headers headers) {
        this.key = key;
        this.value = value;
        if (timestamp < 0) throw Record.negative(timestamp);
        this.timestamp = timestamp;
        this.headers = new RecordHeaders(headers);
    }

    public K key() {
        return key;
    }

    public V value() {
        return value;
    }

    public long timestamp() {
        return timestamp;
    }

    public Headers headers() {
        return headers;
    }

    public <NewV> FixedKeyRecord<K, NewV> withValue(NewV value) {
        return new FixedKeyRecord<>(key, value, timestamp, headers);
    }

    public FixedKeyRecord<K, V> withTimestamp(long timestamp) {
        return new FixedKeyRecord<>(key, value, timestamp, headers);
    }

    public FixedKeyRecord<K, V> withHeaders(Headers headers) {
        return new FixedKeyRecord<>(key, value, timestamp, headers);
    }

    @Override
    public String toString() {
        return "FixedKeyRecord{key=" + key + ", value=" + value + ", timestamp=" + timestamp
                + ", headers=" + headers + "}";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FixedKeyRecord<?, ?> that && timestamp == that.timestamp
                && Objects.equals(key, that.key) && Objects.equals(value, that.value)
                && Objects.equals(headers, that.headers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, value, timestamp, headers);
    }
}
