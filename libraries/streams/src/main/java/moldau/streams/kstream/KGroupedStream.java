package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.KeyValueStore;

/// A stream whose records are grouped by key. Records with a null key or a null value are left out.
public interface KGroupedStream<K, V> {
    /// Counts the records of each key.
    default KTable<K, Long> count() {
        return count(Named.GENERATED);
    }

    default KTable<K, Long> count(Named named) {
        return count(named, Materialized.with(null, null));
    }

    default KTable<K, Long> count(
            Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized) {
        return count(Named.GENERATED, materialized);
    }

    KTable<K, Long> count(
            Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized);

    /// Combines the values of each key. The first value is taken unchanged.
    default KTable<K, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<K, V> reduce(
            Reducer<V> reducer, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return reduce(reducer, Named.GENERATED, materialized);
    }

    KTable<K, V> reduce(
            Reducer<V> reducer, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    /// Aggregates the values of each key into a result of any type. A null result deletes the key.
    default <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator) {
        return aggregate(initializer, aggregator, Named.GENERATED, Materialized.with(null, null));
    }

    default <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, aggregator, Named.GENERATED, materialized);
    }

    <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Named named, Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized);

    /// Aggregates by key and time window.
    <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows);
    TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows);
    SessionWindowedKStream<K, V> windowedBy(SessionWindows windows);

    /// Begins an aggregation over several grouped streams.
    <VOut> CogroupedKStream<K, VOut> cogroup(Aggregator<? super K, ? super V, VOut> aggregator);
}
