package moldau.streams.kstream;

/// A condition on a record's key and value.
@FunctionalInterface
public interface Predicate<K, V> {
    boolean test(K key, V value);
}
