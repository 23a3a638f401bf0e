package moldau.streams.state;

import java.time.Duration;
import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.store.Builders;
import moldau.streams.engine.store.Supplied;
import moldau.streams.engine.store.Supplied.Order;
import moldau.streams.engine.store.Supplied.Place;
import moldau.streams.engine.store.ValueLayout;

/// Creates stores in two steps. A supplier decides where the bytes are kept, and a builder adds the types.
///
/// ```java
/// StoreBuilder<KeyValueStore<String, Long>> counts = Stores.keyValueStoreBuilder(
///         Stores.inMemoryKeyValueStore("counts"), Serdes.String(), Serdes.Long());
/// ```
public final class Stores {
    public Stores() {}

    /// Returns a supplier of stores on disk.
    public static KeyValueBytesStoreSupplier persistentKeyValueStore(String name) {
        return new Supplied.KeyValues(checked(name), Place.DISK, ValueLayout.PLAIN).marked();
    }

    /// Returns a supplier of stores on disk, for the builders of timestamped stores.
    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStore(String name) {
        return new Supplied.KeyValues(checked(name), Place.DISK, ValueLayout.TIMESTAMPED).marked();
    }

    /// Returns a supplier of stores on disk, for the builders of stores with headers.
    public static KeyValueBytesStoreSupplier persistentTimestampedKeyValueStoreWithHeaders(
            String name) {
        return new Supplied.KeyValues(checked(name), Place.DISK, ValueLayout.HEADERS).marked();
    }

    /// Returns a supplier of stores on disk that keep earlier values for the history retention.
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(
            String name, Duration historyRetention) {
        long historyMs = Millis.of(historyRetention, "historyRetention");
        return persistentVersionedKeyValueStore(
                name, historyRetention, Duration.ofMillis(versionedSegmentMs(historyMs)));
    }

    /// Returns a supplier of versioned stores on disk.
    ///
    /// @param segmentInterval the time span of a segment of old versions
    public static VersionedBytesStoreSupplier persistentVersionedKeyValueStore(
            String name, Duration historyRetention, Duration segmentInterval) {
        long historyMs = Millis.of(historyRetention, "historyRetention");
        long segmentMs = Millis.of(segmentInterval, "segmentInterval");
        if (historyMs < 0) {
            throw new IllegalArgumentException("The history retention must be 0 ms or more, not " + historyRetention);
        }
        if (segmentMs < 1) {
            throw new IllegalArgumentException("The segment interval must be 1 ms or more, not " + segmentInterval);
        }
        return new Supplied.Versions(checked(name), historyMs, segmentMs);
    }

    /// Longer histories go into longer segments, so that there are never very many.
    private static long versionedSegmentMs(long historyMs) {
        if (historyMs <= 60_000) return Math.max(historyMs / 3, 2_000);
        if (historyMs <= 300_000) return Math.max(historyMs / 5, 20_000);
        if (historyMs <= 3_600_000) return Math.max(historyMs / 12, 60_000);
        return Math.max(historyMs / 24, 300_000);
    }

    /// Returns a supplier of stores in memory.
    public static KeyValueBytesStoreSupplier inMemoryKeyValueStore(String name) {
        return new Supplied.KeyValues(checked(name), Place.MEMORY, ValueLayout.PLAIN).marked();
    }

    /// Returns a supplier of stores in memory, which evict the least recently used entry beyond `maxCacheSize`.
    public static KeyValueBytesStoreSupplier lruMap(String name, int maxCacheSize) {
        if (maxCacheSize < 0) {
            throw new IllegalArgumentException("The maximum number of entries must be 0 or more, not " + maxCacheSize);
        }
        return new Supplied.Lru(checked(name), maxCacheSize);
    }

    /// Returns a supplier of window stores on disk.
    ///
    /// @param retainDuplicates whether a key may have several entries with the same timestamp
    public static WindowBytesStoreSupplier persistentWindowStore(String name,
            Duration retentionPeriod, Duration windowSize, boolean retainDuplicates)
            throws IllegalArgumentException {
        return windows(name, retentionPeriod, windowSize, retainDuplicates, Place.DISK,
                ValueLayout.PLAIN);
    }

    /// Returns a supplier of stores on disk, for the builders of timestamped stores.
    public static WindowBytesStoreSupplier persistentTimestampedWindowStore(String name,
            Duration retentionPeriod, Duration windowSize, boolean retainDuplicates)
            throws IllegalArgumentException {
        return windows(name, retentionPeriod, windowSize, retainDuplicates, Place.DISK,
                ValueLayout.TIMESTAMPED);
    }

    /// Returns a supplier of stores on disk, for the builders of stores with headers.
    public static WindowBytesStoreSupplier persistentTimestampedWindowStoreWithHeaders(
            String name, Duration retentionPeriod, Duration windowSize, boolean retainDuplicates)
            throws IllegalArgumentException {
        return windows(name, retentionPeriod, windowSize, retainDuplicates, Place.DISK,
                ValueLayout.HEADERS);
    }

    /// Returns a supplier of stores in memory.
    public static WindowBytesStoreSupplier inMemoryWindowStore(String name,
            Duration retentionPeriod, Duration windowSize, boolean retainDuplicates)
            throws IllegalArgumentException {
        return windows(name, retentionPeriod, windowSize, retainDuplicates, Place.MEMORY,
                ValueLayout.PLAIN);
    }

    private static WindowBytesStoreSupplier windows(String name, Duration retentionPeriod,
            Duration windowSize, boolean retainDuplicates, Place place, ValueLayout layout) {
        long retentionMs = Millis.of(retentionPeriod, "retentionPeriod");
        long sizeMs = Millis.of(windowSize, "windowSize");
        if (retentionMs < 0) {
            throw new IllegalArgumentException("The retention must be 0 ms or more, not " + retentionMs + " ms.");
        }
        if (sizeMs < 0) throw new IllegalArgumentException("The window size must be 0 ms or more, not " + sizeMs);
        if (sizeMs > retentionMs) {
            throw new IllegalArgumentException("Store " + name + " would drop windows of " + sizeMs + " ms after "
                    + retentionMs + " ms, before they end. Lengthen its retention.");
        }
        return new Supplied.Windows(checked(name), place, layout, retentionMs, sizeMs,
                retainDuplicates, Order.BY_KEY).marked();
    }

    /// Returns a supplier of stores on disk.
    public static SessionBytesStoreSupplier persistentSessionStore(
            String name, Duration retentionPeriod) {
        return sessions(name, retentionPeriod, Place.DISK, ValueLayout.PLAIN);
    }

    /// Returns a supplier of stores on disk, for the builders of stores with headers.
    public static SessionBytesStoreSupplier persistentSessionStoreWithHeaders(
            String name, Duration retentionPeriod) {
        return sessions(name, retentionPeriod, Place.DISK, ValueLayout.AGGREGATED);
    }

    /// Returns a supplier of stores in memory.
    public static SessionBytesStoreSupplier inMemorySessionStore(
            String name, Duration retentionPeriod) {
        return sessions(name, retentionPeriod, Place.MEMORY, ValueLayout.PLAIN);
    }

    private static SessionBytesStoreSupplier sessions(
            String name, Duration retentionPeriod, Place place, ValueLayout layout) {
        long retentionMs = Millis.of(retentionPeriod, "retentionPeriod");
        if (retentionMs < 0) {
            throw new IllegalArgumentException("The retention must be 0 ms or more, not " + retentionMs + " ms.");
        }
        return new Supplied.Sessions(
                checked(name), place, layout, retentionMs, Order.BY_KEY).marked();
    }

    private static String checked(String name) {
        return Objects.requireNonNull(name, "name is null");
    }

    /// Returns a builder of key-value stores.
    ///
    /// @param keySerde null for the application's default
    /// @param valueSerde null for the application's default
    public static <K, V> StoreBuilder<KeyValueStore<K, V>> keyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.keyValues(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedKeyValueStore<K, V>>
            timestampedKeyValueStoreBuilder(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.timestampedKeyValues(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedKeyValueStoreWithHeaders<K, V>>
            timestampedKeyValueStoreWithHeadersBuilder(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.keyValuesWithHeaders(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<VersionedKeyValueStore<K, V>> versionedKeyValueStoreBuilder(
            VersionedBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.versions(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<WindowStore<K, V>> windowStoreBuilder(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.windows(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedWindowStore<K, V>> timestampedWindowStoreBuilder(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.timestampedWindows(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<TimestampedWindowStoreWithHeaders<K, V>>
            timestampedWindowStoreWithHeadersBuilder(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.windowsWithHeaders(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<SessionStore<K, V>> sessionStoreBuilder(
            SessionBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.sessions(supplier, keySerde, valueSerde);
    }

    public static <K, V> StoreBuilder<SessionStoreWithHeaders<K, V>>
            sessionStoreWithHeadersBuilder(
            SessionBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        Objects.requireNonNull(supplier, "supplier is null");
        return Builders.sessionsWithHeaders(supplier, keySerde, valueSerde);
    }
}
