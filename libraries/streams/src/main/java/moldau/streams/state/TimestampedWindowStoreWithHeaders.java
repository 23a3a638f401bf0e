package moldau.streams.state;

/// A window store that keeps each value with its timestamp and headers.
public interface TimestampedWindowStoreWithHeaders<K, V>
        extends WindowStore<K, ValueTimestampHeaders<V>> {}
