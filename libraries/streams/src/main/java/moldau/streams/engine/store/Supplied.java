package moldau.streams.engine.store;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.HeadersBytesStoreSupplier;
import moldau.streams.state.KeyValueBytesStoreSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionBytesStoreSupplier;
import moldau.streams.state.SessionStore;
import moldau.streams.state.VersionedBytesStoreSupplier;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;

/// The built-in suppliers of bytes stores.
public final class Supplied {
    private Supplied() {}

    /// Where a store keeps its content.
    public enum Place {
        MEMORY("in-memory"),
        DISK("rocksdb");

        private final String word;

        Place(String word) {
            this.word = word;
        }
    }

    /// The key order of a persistent window or session store. It is by key, or by time for emit-on-close, with an
    /// additional key index for the operators that need one. The constants' names are written to disk.
    public enum Order {
        BY_KEY, BY_TIME, BY_TIME_AND_KEY
    }

    /// Supplies key-value stores.
    public record KeyValues(String name, Place place, ValueLayout layout)
            implements KeyValueBytesStoreSupplier {
        /// Returns this supplier, wrapped as a [HeadersBytesStoreSupplier] if its stores keep headers.
        public KeyValueBytesStoreSupplier marked() {
            return layout == ValueLayout.HEADERS ? new KeyValuesWithHeaders(this) : this;
        }

        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return place == Place.MEMORY
                    ? new MemoryKeyValues(name) : DiskStores.keyValues(name, layout);
        }

        @Override
        public String metricsScope() {
            return place.word;
        }
    }

    /// Supplies in-memory LRU key-value stores.
    public record Lru(String name, int entriesMax) implements KeyValueBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return new LruKeyValues(name, entriesMax);
        }

        @Override
        public String metricsScope() {
            return "in-memory-lru";
        }
    }

    /// Supplies versioned key-value stores.
    public record Versions(String name, long historyRetentionMs, long segmentIntervalMs)
            implements VersionedBytesStoreSupplier {
        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return DiskStores.versions(name, historyRetentionMs, segmentIntervalMs);
        }

        @Override
        public String metricsScope() {
            return Place.DISK.word;
        }
    }

    /// Supplies window stores.
    ///
    /// @param showsLast whether windows that are exactly as old as the retention are still returned
    public record Windows(String name, Place place, ValueLayout layout, long retentionPeriod,
            long windowSize, boolean retainDuplicates, Order order, boolean showsLast)
            implements WindowBytesStoreSupplier {
        public Windows(String name, Place place, ValueLayout layout, long retentionPeriod, long windowSize,
                boolean retainDuplicates, Order order) {
            this(name, place, layout, retentionPeriod, windowSize, retainDuplicates, order, false);
        }

        /// Returns this supplier, wrapped as a [HeadersBytesStoreSupplier] if its stores keep headers.
        public WindowBytesStoreSupplier marked() {
            return layout == ValueLayout.HEADERS ? new WindowsWithHeaders(this) : this;
        }

        @Override
        public WindowStore<Bytes, byte[]> get() {
            return place == Place.MEMORY
                    ? new MemoryWindows(name, shownMs(retentionPeriod, showsLast), windowSize, retainDuplicates)
                    : DiskStores.windows(this);
        }

        @Override
        public long segmentIntervalMs() {
            return place == Place.MEMORY ? 1 : segmentMs(retentionPeriod);
        }

        @Override
        public String metricsScope() {
            return place == Place.MEMORY ? "in-memory-window" : "rocksdb-window";
        }
    }

    /// Supplies session stores.
    ///
    /// @param showsLast whether sessions that are exactly as old as the retention are still returned
    public record Sessions(String name, Place place, ValueLayout layout, long retentionPeriod,
            Order order, boolean showsLast) implements SessionBytesStoreSupplier {
        public Sessions(String name, Place place, ValueLayout layout, long retentionPeriod, Order order) {
            this(name, place, layout, retentionPeriod, order, false);
        }

        /// Returns this supplier, wrapped as a [HeadersBytesStoreSupplier] if its stores keep headers.
        public SessionBytesStoreSupplier marked() {
            return layout == ValueLayout.AGGREGATED ? new SessionsWithHeaders(this) : this;
        }

        @Override
        public SessionStore<Bytes, byte[]> get() {
            return place == Place.MEMORY
                    ? new MemorySessions(name, shownMs(retentionPeriod, showsLast)) : DiskStores.sessions(this);
        }

        @Override
        public long segmentIntervalMs() {
            return place == Place.MEMORY ? 1 : segmentMs(retentionPeriod);
        }

        @Override
        public String metricsScope() {
            return place == Place.MEMORY ? "in-memory-session" : "rocksdb-session";
        }
    }

    /// Says that the stores of another supplier keep headers.
    public record KeyValuesWithHeaders(KeyValues inner)
            implements KeyValueBytesStoreSupplier, HeadersBytesStoreSupplier {
        @Override
        public String name() {
            return inner.name;
        }

        @Override
        public KeyValueStore<Bytes, byte[]> get() {
            return inner.get();
        }

        @Override
        public String metricsScope() {
            return inner.metricsScope();
        }
    }

    /// Says that the stores of another supplier keep headers.
    public record WindowsWithHeaders(Windows inner)
            implements WindowBytesStoreSupplier, HeadersBytesStoreSupplier {
        @Override
        public String name() {
            return inner.name;
        }

        @Override
        public WindowStore<Bytes, byte[]> get() {
            return inner.get();
        }

        @Override
        public long segmentIntervalMs() {
            return inner.segmentIntervalMs();
        }

        @Override
        public long windowSize() {
            return inner.windowSize;
        }

        @Override
        public boolean retainDuplicates() {
            return inner.retainDuplicates;
        }

        @Override
        public long retentionPeriod() {
            return inner.retentionPeriod;
        }

        @Override
        public String metricsScope() {
            return inner.metricsScope();
        }
    }

    /// Says that the stores of another supplier keep headers.
    public record SessionsWithHeaders(Sessions inner)
            implements SessionBytesStoreSupplier, HeadersBytesStoreSupplier {
        @Override
        public String name() {
            return inner.name;
        }

        @Override
        public SessionStore<Bytes, byte[]> get() {
            return inner.get();
        }

        @Override
        public long segmentIntervalMs() {
            return inner.segmentIntervalMs();
        }

        @Override
        public long retentionPeriod() {
            return inner.retentionPeriod;
        }

        @Override
        public String metricsScope() {
            return inner.metricsScope();
        }
    }

    /// Returns the supplier of the same stores that keep windows a millisecond longer. A longer retention could change
    /// the segments of existing stores. A program's own supplier is returned as it is.
    public static WindowBytesStoreSupplier showingLast(WindowBytesStoreSupplier supplier) {
        return switch (supplier) {
            case Windows it -> new Windows(it.name, it.place, it.layout, it.retentionPeriod, it.windowSize,
                    it.retainDuplicates, it.order, true);
            case WindowsWithHeaders it -> new WindowsWithHeaders((Windows) showingLast(it.inner));
            default -> supplier;
        };
    }

    /// The same for sessions.
    public static SessionBytesStoreSupplier showingLast(SessionBytesStoreSupplier supplier) {
        return switch (supplier) {
            case Sessions it -> new Sessions(it.name, it.place, it.layout, it.retentionPeriod, it.order, true);
            case SessionsWithHeaders it -> new SessionsWithHeaders((Sessions) showingLast(it.inner));
            default -> supplier;
        };
    }

    private static long shownMs(long retentionMs, boolean showsLast) {
        return Times.sum(retentionMs, showsLast ? 1 : 0);
    }

    /// Two segments or more cover the retention; none is shorter than a minute.
    private static long segmentMs(long retentionMs) {
        return Math.max(retentionMs / 2, 60_000);
    }
}
