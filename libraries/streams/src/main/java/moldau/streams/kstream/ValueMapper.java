package moldau.streams.kstream;

/// Computes a new value from a value.
@FunctionalInterface
public interface ValueMapper<V, VR> {
    VR apply(V value);
}
