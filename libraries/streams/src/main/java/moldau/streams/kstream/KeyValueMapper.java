package moldau.streams.kstream;

/// Makes something of a key and a value.
@FunctionalInterface
public interface KeyValueMapper<K, V, VR> {
    VR apply(K key, V value);
}
