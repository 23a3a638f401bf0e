package moldau.streams.kstream;

/// Adds a value to an aggregate and returns the new aggregate.
@FunctionalInterface
public interface Aggregator<K, V, VAgg> {
    VAgg apply(K key, V value, VAgg aggregate);
}
