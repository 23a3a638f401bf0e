package moldau.streams.kstream;

/// Computes a new value from a key and a value. It must not change the key.
@FunctionalInterface
public interface ValueMapperWithKey<K, V, VR> {
    VR apply(K readOnlyKey, V value);
}
