package moldau.streams.kstream;

/// Makes a new value of a value.
@FunctionalInterface
public interface ValueMapper<V, VR> {
    VR apply(V value);
}
