package moldau.streams.state;

/// A window store that keeps each value with its timestamp.
public interface TimestampedWindowStore<K, V> extends WindowStore<K, ValueAndTimestamp<V>> {}
