package moldau.streams.engine.dsl;

import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.Reducer;

/// The aggregation function behind `count`, `reduce` and `aggregate`.
///
/// @param <A> the result
interface Fold<K, V, A> {
    /// Returns the initial aggregate, or null for a reduce, which starts with the first value.
    A initial();

    /// Returns the aggregate after adding a value.
    A add(K key, V value, A result);

    static <K, V, A> Fold<K, V, A> of(
            Initializer<? extends A> initializer, Aggregator<? super K, ? super V, A> aggregator) {
        return new Fold<>() {
            @Override
            public A initial() {
                return initializer.apply();
            }

            @Override
            public A add(K key, V value, A result) {
                return aggregator.apply(key, value, result);
            }
        };
    }

    static <K, V> Fold<K, V, V> of(Reducer<V> reducer) {
        return new Fold<>() {
            @Override
            public V initial() {
                return null;
            }

            @Override
            public V add(K key, V value, V result) {
                return result == null ? value : reducer.apply(result, value);
            }
        };
    }

    static <K, V> Fold<K, V, Long> count() {
        return of(() -> 0L, (_, _, count) -> count + 1);
    }
}
