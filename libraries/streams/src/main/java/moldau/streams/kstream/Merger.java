package moldau.streams.kstream;

/// Combines the aggregates of two sessions that are merged.
@FunctionalInterface
public interface Merger<K, V> {
    V apply(K aggKey, V aggOne, V aggTwo);
}
