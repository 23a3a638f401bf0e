package moldau.streams.engine.dsl;

import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.Reducer;

/// The aggregation function of a grouped table, which subtracts old rows and adds new ones.
///
/// @param <A> the result
interface TableFold<K, V, A> {
    /// @param result null if nothing was added yet
    A add(K key, V value, A result);

    /// @param result never null
    A subtract(K key, V value, A result);

    static <K, V, A> TableFold<K, V, A> of(
            Initializer<A> initializer, Aggregator<? super K, ? super V, A> adder,
            Aggregator<? super K, ? super V, A> subtractor) {
        return new TableFold<>() {
            @Override
            public A add(K key, V value, A result) {
                return adder.apply(key, value, result == null ? initializer.apply() : result);
            }

            @Override
            public A subtract(K key, V value, A result) {
                return subtractor.apply(key, value, result);
            }
        };
    }

    static <K, V> TableFold<K, V, V> of(Reducer<V> adder, Reducer<V> subtractor) {
        return new TableFold<>() {
            @Override
            public V add(K key, V value, V result) {
                return result == null ? value : adder.apply(result, value);
            }

            @Override
            public V subtract(K key, V value, V result) {
                return subtractor.apply(result, value);
            }
        };
    }

    static <K, V> TableFold<K, V, Long> count() {
        return of(() -> 0L, (_, _, count) -> count + 1, (_, _, count) -> count - 1);
    }
}
