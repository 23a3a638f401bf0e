package moldau.streams.engine.dsl;

import java.time.Duration;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.DslStoreFormat;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.engine.store.Supplied;
import moldau.streams.kstream.EmitStrategy;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.StateStore;
import moldau.streams.state.DslKeyValueParams;
import moldau.streams.state.DslSessionParams;
import moldau.streams.state.DslStoreSuppliers;
import moldau.streams.state.DslWindowParams;
import moldau.streams.state.HeadersBytesStoreSupplier;
import moldau.streams.state.KeyValueBytesStoreSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreSupplier;
import moldau.streams.state.Stores;
import moldau.streams.state.VersionedBytesStoreSupplier;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;

/// Creates the store builders for DSL results: key-value, window and session stores.
final class DslStores {
    /// How results of windows are emitted and kept.
    ///
    /// @param sizeMs from the start of a window to its end
    /// @param neededMs how long a window may still change or be read
    record Windowing(long sizeMs, long neededMs, boolean isSliding, EmitStrategy emitStrategy) {
        /// Sessions and sliding windows contain the record at their end, and can end at any time.
        private boolean hasInclusiveEnd() {
            return sizeMs == 0 || isSliding;
        }

        /// Whether the store may have a cache. A search for closed windows reads all of the cache, which is too slow
        /// where each record may close one.
        private boolean caches() {
            return emitStrategy.type() != EmitStrategy.StrategyType.ON_WINDOW_CLOSE || !hasInclusiveEnd();
        }
    }

    private DslStores() {
    }

    /// Returns the builder of a key-value store.
    static <K, V> DslStore rows(
            String name, Materialized<K, V, KeyValueStore<Bytes, byte[]>> asked,
            Serde<K> keySerde, Serde<V> valueSerde) {
        return new DslStore(name, asked, true, settings -> {
            KeyValueBytesStoreSupplier supplier =
                    (KeyValueBytesStoreSupplier) asked.storeSupplier();
            if (supplier == null) {
                supplier = suppliers(asked, settings).keyValueStore(
                        new DslKeyValueParams(name, settings.format()));
            }
            if (supplier instanceof VersionedBytesStoreSupplier versioned) {
                return Stores.versionedKeyValueStoreBuilder(versioned, keySerde, valueSerde);
            }
            return hasHeaders(supplier, settings)
                    ? Stores.timestampedKeyValueStoreWithHeadersBuilder(
                            supplier, keySerde, valueSerde)
                    : Stores.timestampedKeyValueStoreBuilder(supplier, keySerde, valueSerde);
        });
    }

    /// Returns the builder of a window store.
    static <K, V> DslStore windows(
            String name, Materialized<K, V, WindowStore<Bytes, byte[]>> asked, Windowing windowing,
            Serde<K> keySerde, Serde<V> valueSerde) {
        long retentionMs = retentionMs(name, asked, windowing.neededMs);
        return new DslStore(name, asked, windowing.caches(), settings -> {
            WindowBytesStoreSupplier supplier =
                    (WindowBytesStoreSupplier) asked.storeSupplier();
            if (supplier == null) {
                supplier = suppliers(asked, settings).windowStore(new DslWindowParams(name,
                        Duration.ofMillis(retentionMs), Duration.ofMillis(windowing.sizeMs), false,
                        windowing.emitStrategy, windowing.isSliding, settings.format()));
            }
            // A record at the very end of the grace period reads a window that is exactly as old as the retention.
            if (windowing.hasInclusiveEnd()) supplier = Supplied.showingLast(supplier);
            return StoreBuild.searchableByTime(hasHeaders(supplier, settings)
                    ? Stores.timestampedWindowStoreWithHeadersBuilder(
                            supplier, keySerde, valueSerde)
                    : Stores.timestampedWindowStoreBuilder(supplier, keySerde, valueSerde), supplier);
        }).withSpareMs(spareMs(asked, retentionMs, windowing));
    }

    /// Returns the builder of a session store.
    static <K, V> DslStore sessions(
            String name, Materialized<K, V, SessionStore<Bytes, byte[]>> asked,
            Windowing windowing, Serde<K> keySerde, Serde<V> valueSerde) {
        long retentionMs = retentionMs(name, asked, windowing.neededMs);
        return new DslStore(name, asked, windowing.caches(), settings -> {
            SessionBytesStoreSupplier supplier =
                    (SessionBytesStoreSupplier) asked.storeSupplier();
            if (supplier == null) {
                supplier = suppliers(asked, settings).sessionStore(new DslSessionParams(name,
                        Duration.ofMillis(retentionMs), windowing.emitStrategy,
                        settings.format() == DslStoreFormat.HEADERS
                                ? DslStoreFormat.HEADERS : DslStoreFormat.PLAIN));
            }
            // A session that is exactly as old as the gap and the grace period is still open.
            if (windowing.hasInclusiveEnd()) supplier = Supplied.showingLast(supplier);
            return hasHeaders(supplier, settings)
                    ? Stores.sessionStoreWithHeadersBuilder(supplier, keySerde, valueSerde)
                    : Stores.sessionStoreBuilder(supplier, keySerde, valueSerde);
        }).withSpareMs(spareMs(asked, retentionMs, windowing));
    }

    /// Returns by how much the retention exceeds what the windows need. A custom store supplier has its own retention.
    private static long spareMs(Materialized<?, ?, ?> asked, long retentionMs, Windowing windowing) {
        long keptMs = retentionMs;
        if (asked.storeSupplier() instanceof WindowBytesStoreSupplier own) keptMs = own.retentionPeriod();
        if (asked.storeSupplier() instanceof SessionBytesStoreSupplier own) keptMs = own.retentionPeriod();
        return Math.max(0, keptMs - windowing.neededMs);
    }

    private static DslStoreSuppliers suppliers(
            Materialized<?, ?, ? extends StateStore> asked, StoreSettings settings) {
        return asked.dslStoreSuppliers() != null
                ? asked.dslStoreSuppliers() : settings.suppliers();
    }

    private static boolean hasHeaders(StoreSupplier<?> supplier, StoreSettings settings) {
        return supplier instanceof HeadersBytesStoreSupplier
                || settings.format() == DslStoreFormat.HEADERS;
    }

    private static long retentionMs(
            String name, Materialized<?, ?, ? extends StateStore> asked, long neededMs) {
        long retentionMs = asked.retention() == null ? neededMs : asked.retention().toMillis();
        if (retentionMs < neededMs) {
            throw new IllegalArgumentException("Store " + name + " keeps results for " + retentionMs + " ms, but its"
                    + " windows and their grace need " + neededMs + " ms. Lengthen its retention.");
        }
        return retentionMs;
    }
}
