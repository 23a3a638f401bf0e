package moldau.streams.engine.store;

import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.store.Changelog.Content;
import moldau.streams.state.KeyValueBytesStoreSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.SessionStore;
import moldau.streams.state.SessionStoreWithHeaders;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.TimestampedKeyValueStore;
import moldau.streams.state.TimestampedKeyValueStoreWithHeaders;
import moldau.streams.state.TimestampedWindowStore;
import moldau.streams.state.TimestampedWindowStoreWithHeaders;
import moldau.streams.state.VersionedBytesStore;
import moldau.streams.state.VersionedBytesStoreSupplier;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;

/// Assembles stores from their layers: serdes, then cache and changelog, then the supplied bytes store.
public final class Builders {
    private Builders() {}

    public static <K, V> StoreBuilder<KeyValueStore<K, V>> keyValues(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, Changelog.COMPACTED, build -> new TypedKeyValues<>(
                kept(supplier, ValueLayout.PLAIN, build), keySerde, new ElementFormat.Plain<>(valueSerde)));
    }

    public static <K, V> StoreBuilder<TimestampedKeyValueStore<K, V>> timestampedKeyValues(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, Changelog.COMPACTED,
                build -> new TypedKeyValues.Timestamped<>(
                        kept(supplier, ValueLayout.TIMESTAMPED, build), keySerde, valueSerde));
    }

    public static <K, V> StoreBuilder<TimestampedKeyValueStoreWithHeaders<K, V>>
            keyValuesWithHeaders(
            KeyValueBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, Changelog.COMPACTED,
                build -> new TypedKeyValues.WithHeaders<>(
                        kept(supplier, ValueLayout.HEADERS, build), keySerde, valueSerde));
    }

    private static KeyValueStore<Bytes, byte[]> kept(
            KeyValueBytesStoreSupplier supplier, ValueLayout layout, StoreBuild<?> build) {
        KeyValueStore<Bytes, byte[]> inner = supplier.get();
        return build.caching() || build.loggingEnabled()
                ? new CachingKeyValues(inner, layout, build) : inner;
    }

    public static <K, V> StoreBuilder<WindowStore<K, V>> windows(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, changelog(supplier), build -> new TypedWindows<>(
                kept(supplier, ValueLayout.PLAIN, build), supplier.windowSize(), keySerde,
                new ElementFormat.Plain<>(valueSerde)));
    }

    public static <K, V> StoreBuilder<TimestampedWindowStore<K, V>> timestampedWindows(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, changelog(supplier),
                build -> new TypedWindows.Timestamped<>(kept(supplier, ValueLayout.TIMESTAMPED, build),
                        supplier.windowSize(), keySerde, valueSerde));
    }

    public static <K, V> StoreBuilder<TimestampedWindowStoreWithHeaders<K, V>> windowsWithHeaders(
            WindowBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, changelog(supplier),
                build -> new TypedWindows.WithHeaders<>(kept(supplier, ValueLayout.HEADERS, build),
                        supplier.windowSize(), keySerde, valueSerde));
    }

    private static Changelog changelog(WindowBytesStoreSupplier supplier) {
        return new Changelog(
                supplier.retainDuplicates() ? Content.DUPLICATES : Content.WINDOWS, supplier.retentionPeriod());
    }

    private static WindowStore<Bytes, byte[]> kept(
            WindowBytesStoreSupplier supplier, ValueLayout layout, StoreBuild<?> build) {
        WindowStore<Bytes, byte[]> inner = supplier.get();
        return build.caching() || build.loggingEnabled()
                ? new CachingWindows(inner, layout, supplier, build) : inner;
    }

    public static <K, V> StoreBuilder<SessionStore<K, V>> sessions(
            SessionBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, new Changelog(Content.SESSIONS, supplier.retentionPeriod()),
                build -> new TypedSessions<>(kept(supplier, ValueLayout.PLAIN, build), keySerde,
                        new ElementFormat.Plain<>(valueSerde)));
    }

    public static <K, V> StoreBuilder<SessionStoreWithHeaders<K, V>> sessionsWithHeaders(
            SessionBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, new Changelog(Content.SESSIONS, supplier.retentionPeriod()),
                build -> new TypedSessions.WithHeaders<>(
                        kept(supplier, ValueLayout.AGGREGATED, build), keySerde, valueSerde));
    }

    private static SessionStore<Bytes, byte[]> kept(
            SessionBytesStoreSupplier supplier, ValueLayout layout, StoreBuild<?> build) {
        SessionStore<Bytes, byte[]> inner = supplier.get();
        return build.caching() || build.loggingEnabled()
                ? new CachingSessions(inner, layout, supplier, build) : inner;
    }

    public static <K, V> StoreBuilder<VersionedKeyValueStore<K, V>> versions(
            VersionedBytesStoreSupplier supplier, Serde<K> keySerde, Serde<V> valueSerde) {
        return new StoreBuild<>(supplier, new Changelog(Content.VERSIONS, supplier.historyRetentionMs()),
                build -> new TypedVersions<>((VersionedBytesStore) supplier.get(),
                        build.loggingEnabled(), keySerde, valueSerde));
    }
}
