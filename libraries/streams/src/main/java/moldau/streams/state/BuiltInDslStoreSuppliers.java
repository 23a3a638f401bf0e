package moldau.streams.state;

import moldau.streams.DslStoreFormat;
import moldau.streams.engine.store.Supplied;
import moldau.streams.engine.store.Supplied.Order;
import moldau.streams.engine.store.Supplied.Place;
import moldau.streams.engine.store.ValueLayout;
import moldau.streams.kstream.EmitStrategy;

/// The two built-in suppliers of the DSL's stores.
public class BuiltInDslStoreSuppliers {
    /// Keeps stores on disk. This is the default if RocksDB is on the class path.
    public static final DslStoreSuppliers ROCKS_DB = new RocksDBDslStoreSuppliers();
    public static final DslStoreSuppliers IN_MEMORY = new InMemoryDslStoreSuppliers();

    /// Supplies RocksDB stores.
    public static class RocksDBDslStoreSuppliers implements DslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return new Supplied.KeyValues(
                    params.name(), Place.DISK, layout(params.dslStoreFormat())).marked();
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return windows(params, Place.DISK);
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return sessions(params, Place.DISK);
        }
    }

    /// Supplies in-memory stores.
    public static class InMemoryDslStoreSuppliers implements DslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return Stores.inMemoryKeyValueStore(params.name());
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return windows(params, Place.MEMORY);
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return sessions(params, Place.MEMORY);
        }
    }

    private static ValueLayout layout(DslStoreFormat format) {
        return switch (format) {
            case PLAIN -> ValueLayout.PLAIN;
            case TIMESTAMPED -> ValueLayout.TIMESTAMPED;
            case HEADERS -> ValueLayout.HEADERS;
        };
    }

    private static Order order(EmitStrategy strategy, boolean byKeyToo) {
        if (strategy.type() == EmitStrategy.StrategyType.ON_WINDOW_UPDATE) return Order.BY_KEY;
        return byKeyToo ? Order.BY_TIME_AND_KEY : Order.BY_TIME;
    }

    private static WindowBytesStoreSupplier windows(DslWindowParams params, Place place) {
        return new Supplied.Windows(params.name(), place, layout(params.dslStoreFormat()),
                params.retentionPeriod().toMillis(), params.windowSize().toMillis(),
                params.retainDuplicates(),
                order(params.emitStrategy(), params.isSlidingWindow())).marked();
    }

    private static SessionBytesStoreSupplier sessions(DslSessionParams params, Place place) {
        ValueLayout layout = params.storeFormat() == DslStoreFormat.HEADERS
                ? ValueLayout.AGGREGATED : ValueLayout.PLAIN;
        return new Supplied.Sessions(params.name(), place, layout,
                params.retentionPeriod().toMillis(), order(params.emitStrategy(), true)).marked();
    }
}
