package moldau.streams.kstream;

/// Computes the result of a join from the key and both values. It must not change the key.
@FunctionalInterface
public interface ValueJoinerWithKey<K1, V1, V2, VR> {
    VR apply(K1 readOnlyKey, V1 value1, V2 value2);
}
