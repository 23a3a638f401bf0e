package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.KeyValueStore;

/// A table whose rows are grouped by another key. An update subtracts the old row and adds the new
/// one.
public interface KGroupedTable<K, V> {
    /// Counts the rows of each group.
    default KTable<K, Long> count(
            Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized) {
        return count(Named.GENERATED, materialized);
    }

    KTable<K, Long> count(
            Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized);

    default KTable<K, Long> count() {
        return count(Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<K, Long> count(Named named) {
        return count(named, Materialized.with(null, null));
    }

    /// Combines the values of each group. The first value is taken unchanged.
    default KTable<K, V> reduce(
            Reducer<V> adder, Reducer<V> subtractor,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return reduce(adder, subtractor, Named.GENERATED, materialized);
    }

    KTable<K, V> reduce(
            Reducer<V> adder, Reducer<V> subtractor, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized);

    default KTable<K, V> reduce(Reducer<V> adder, Reducer<V> subtractor) {
        return reduce(adder, subtractor, Named.GENERATED, Materialized.with(null, null));
    }

    /// Aggregates the values of each group into a result of any type.
    default <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer, Aggregator<? super K, ? super V, VR> adder,
            Aggregator<? super K, ? super V, VR> subtractor,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, adder, subtractor, Named.GENERATED, materialized);
    }

    <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer, Aggregator<? super K, ? super V, VR> adder,
            Aggregator<? super K, ? super V, VR> subtractor, Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized);

    default <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer, Aggregator<? super K, ? super V, VR> adder,
            Aggregator<? super K, ? super V, VR> subtractor) {
        return aggregate(
                initializer, adder, subtractor, Named.GENERATED, Materialized.with(null, null));
    }

    default <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer, Aggregator<? super K, ? super V, VR> adder,
            Aggregator<? super K, ? super V, VR> subtractor, Named named) {
        return aggregate(initializer, adder, subtractor, named, Materialized.with(null, null));
    }
}
