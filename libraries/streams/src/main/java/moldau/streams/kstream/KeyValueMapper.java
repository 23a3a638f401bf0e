package moldau.streams.kstream;

/// Computes a result from a key and a value.
@FunctionalInterface
public interface KeyValueMapper<K, V, VR> {
    VR apply(K key, V value);
}
