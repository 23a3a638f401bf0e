package moldau.streams.query;

import java.util.Objects;
import moldau.streams.processor.api.ReadOnlyRecord;

/// A query for the value of a key, with its timestamp and headers.
public final class TimestampedKeyWithHeadersQuery<K, V> implements Query<ReadOnlyRecord<K, V>> {
    private final K key;
    private final boolean skipCache;

    private TimestampedKeyWithHeadersQuery(K key, boolean skipCache) {
        this.key = Objects.requireNonNull(key, "key is null");
        this.skipCache = skipCache;
    }

    public static <K, V> TimestampedKeyWithHeadersQuery<K, V> withKey(K key) {
        return new TimestampedKeyWithHeadersQuery<>(key, false);
    }

    /// Bypasses the cache, and reads only what has been flushed to the store.
    public TimestampedKeyWithHeadersQuery<K, V> skipCache() {
        return new TimestampedKeyWithHeadersQuery<>(key, true);
    }

    public K key() {
        return key;
    }

    public boolean isSkipCache() {
        return skipCache;
    }
}
