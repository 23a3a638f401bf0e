package moldau.streams.engine.dsl;

import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ProcessingContext;
import moldau.streams.state.TimestampedKeyValueStore;
import moldau.streams.state.TimestampedKeyValueStoreWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.VersionedRecord;

/// The store of a table's rows, whichever kind the program chose.
interface RowStore<K, V> {
    /// Answer of [#put] for an update that is too old to be kept.
    long NOT_PUT = VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT;
    /// Answer of [#put] for an update that is valid from now on.
    long LATEST = VersionedKeyValueStore.PUT_RETURN_CODE_VALID_TO_UNDEFINED;

    /// The row as it is now; null if there is none.
    ValueAndTimestamp<V> get(K key);

    /// The row as it was; only versioned stores know.
    ValueAndTimestamp<V> get(K key, long timestamp);

    /// @param value null deletes the row
    /// @return [#LATEST], [#NOT_PUT], or the time at which a newer update replaced this one
    long put(K key, V value, long timestamp);

    boolean isVersioned();

    StateStore store();

    @SuppressWarnings("unchecked")
    static <K, V> RowStore<K, V> of(ProcessingContext context, String name) {
        StateStore store = context.getStateStore(name);
        return switch (store) {
            case VersionedKeyValueStore<?, ?> versioned ->
                    new Versioned<>((VersionedKeyValueStore<K, V>) versioned);
            case TimestampedKeyValueStoreWithHeaders<?, ?> headers ->
                    new WithHeaders<>((TimestampedKeyValueStoreWithHeaders<K, V>) headers);
            default -> new Plain<>((TimestampedKeyValueStore<K, V>) store);
        };
    }

    /// Keeps the last update of each row.
    record Plain<K, V>(TimestampedKeyValueStore<K, V> store) implements RowStore<K, V> {
        @Override
        public ValueAndTimestamp<V> get(K key) {
            return store.get(key);
        }

        @Override
        public ValueAndTimestamp<V> get(K key, long timestamp) {
            throw notVersioned(store);
        }

        @Override
        public long put(K key, V value, long timestamp) {
            store.put(key, ValueAndTimestamp.make(value, timestamp));
            return LATEST;
        }

        @Override
        public boolean isVersioned() {
            return false;
        }
    }

    /// Keeps the last update of each row; headers of tables are empty.
    record WithHeaders<K, V>(TimestampedKeyValueStoreWithHeaders<K, V> store)
            implements RowStore<K, V> {
        @Override
        public ValueAndTimestamp<V> get(K key) {
            ValueTimestampHeaders<V> row = store.get(key);
            return row == null ? null : ValueAndTimestamp.make(row.value(), row.timestamp());
        }

        @Override
        public ValueAndTimestamp<V> get(K key, long timestamp) {
            throw notVersioned(store);
        }

        @Override
        public long put(K key, V value, long timestamp) {
            store.put(key, ValueTimestampHeaders.make(value, timestamp, new RecordHeaders()));
            return LATEST;
        }

        @Override
        public boolean isVersioned() {
            return false;
        }
    }

    /// Keeps updates by their time, for as long as its history reaches.
    record Versioned<K, V>(VersionedKeyValueStore<K, V> store) implements RowStore<K, V> {
        @Override
        public ValueAndTimestamp<V> get(K key) {
            return row(store.get(key));
        }

        @Override
        public ValueAndTimestamp<V> get(K key, long timestamp) {
            return row(store.get(key, timestamp));
        }

        private static <V> ValueAndTimestamp<V> row(VersionedRecord<V> version) {
            return version == null
                    ? null : ValueAndTimestamp.make(version.value(), version.timestamp());
        }

        @Override
        public long put(K key, V value, long timestamp) {
            return store.put(key, value, timestamp);
        }

        @Override
        public boolean isVersioned() {
            return true;
        }
    }

    private static UnsupportedOperationException notVersioned(StateStore store) {
        return new UnsupportedOperationException(
                "The store " + store.name() + " is not versioned");
    }
}
