package moldau.streams.kstream;

/// Makes a new value of a value, knowing its key, which must not be changed.
@FunctionalInterface
public interface ValueMapperWithKey<K, V, VR> {
    VR apply(K readOnlyKey, V value);
}
