package moldau.streams.kstream;

/// An action that is called for each record.
@FunctionalInterface
public interface ForeachAction<K, V> {
    void apply(K key, V value);
}
