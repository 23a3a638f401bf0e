package moldau.streams.kstream;

/// Combines the aggregates of two sessions that have grown together.
@FunctionalInterface
public interface Merger<K, V> {
    V apply(K aggKey, V aggOne, V aggTwo);
}
