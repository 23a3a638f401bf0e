package moldau.streams.kstream;

/// Decides over a record.
@FunctionalInterface
public interface Predicate<K, V> {
    boolean test(K key, V value);
}
