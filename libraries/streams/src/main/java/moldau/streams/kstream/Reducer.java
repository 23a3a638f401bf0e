package moldau.streams.kstream;

/// Combines the result so far with a new value.
@FunctionalInterface
public interface Reducer<V> {
    V apply(V value1, V value2);
}
