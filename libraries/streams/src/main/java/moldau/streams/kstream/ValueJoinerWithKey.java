package moldau.streams.kstream;

/// Makes the result of a join, knowing the key, which must not be changed.
@FunctionalInterface
public interface ValueJoinerWithKey<K1, V1, V2, VR> {
    VR apply(K1 readOnlyKey, V1 value1, V2 value2);
}
