package moldau.streams.kstream;

/// Computes the result of a join. In left and outer joins, a value may be null.
@FunctionalInterface
public interface ValueJoiner<V1, V2, VR> {
    VR apply(V1 value1, V2 value2);
}
