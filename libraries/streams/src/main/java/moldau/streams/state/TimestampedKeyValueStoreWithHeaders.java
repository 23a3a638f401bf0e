package moldau.streams.state;

/// A key-value store that keeps each value with its timestamp and headers.
public interface TimestampedKeyValueStoreWithHeaders<K, V>
        extends KeyValueStore<K, ValueTimestampHeaders<V>> {}
