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

/// A common interface to a table's store, whether it is timestamped, has headers or is versioned.
interface RowStore<K, V> {
    /// The result of [#put] for an update that is too old to be stored.
    long NOT_PUT = VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT;
    /// The result of [#put] for an update that is now the row's latest version.
    long LATEST = VersionedKeyValueStore.PUT_RETURN_CODE_VALID_TO_UNDEFINED;

    /// The row as it is now; null if there is none.
    ValueAndTimestamp<V> get(K key);

    /// Returns the row as of `timestamp`. Only versioned stores support this.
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

    /// Keeps the last update of each row in a store with headers. The stored headers are always empty.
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

    /// Keeps each row's versions by timestamp, for the store's history retention.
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
