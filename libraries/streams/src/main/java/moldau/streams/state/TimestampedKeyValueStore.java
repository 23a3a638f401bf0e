package moldau.streams.state;

/// A key-value store that keeps each value with its timestamp.
public interface TimestampedKeyValueStore<K, V> extends KeyValueStore<K, ValueAndTimestamp<V>> {}
