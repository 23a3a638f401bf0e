package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.WindowStore;

/// A grouped stream whose records are aggregated by key and time window.
public interface TimeWindowedKStream<K, V> {
    /// Counts the records of each key and window.
    default KTable<Windowed<K>, Long> count() {
        return count(Named.GENERATED);
    }

    default KTable<Windowed<K>, Long> count(Named named) {
        return count(named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, Long> count(
            Materialized<K, Long, WindowStore<Bytes, byte[]>> materialized) {
        return count(Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, Long> count(
            Named named, Materialized<K, Long, WindowStore<Bytes, byte[]>> materialized);

    /// Combines the values of each key and window.
    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named named) {
        return reduce(reducer, named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Materialized<K, V, WindowStore<Bytes, byte[]>> materialized) {
        return reduce(reducer, Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Named named,
            Materialized<K, V, WindowStore<Bytes, byte[]>> materialized);

    /// Aggregates the values of each key and window into a result of any type.
    default <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator) {
        return aggregate(initializer, aggregator, Named.GENERATED, Materialized.with(null, null));
    }

    default <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Named named) {
        return aggregate(initializer, aggregator, named, Materialized.with(null, null));
    }

    default <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Materialized<K, VOut, WindowStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, aggregator, Named.GENERATED, materialized);
    }

    <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Named named, Materialized<K, VOut, WindowStore<Bytes, byte[]>> materialized);

    /// Chooses whether to emit every update, or only the final result of a window.
    TimeWindowedKStream<K, V> emitStrategy(EmitStrategy emitStrategy);
}
