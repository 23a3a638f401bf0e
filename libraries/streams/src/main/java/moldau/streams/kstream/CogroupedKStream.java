package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.KeyValueStore;

/// Several grouped streams with equal keys that share one result per key.
public interface CogroupedKStream<K, VOut> {
    /// Adds another stream, with its own aggregator.
    <V> CogroupedKStream<K, VOut> cogroup(
            KGroupedStream<K, V> groupedStream, Aggregator<? super K, ? super V, VOut> aggregator);

    /// Aggregates the values of all streams into one result per key.
    default KTable<K, VOut> aggregate(Initializer<VOut> initializer) {
        return aggregate(initializer, Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<K, VOut> aggregate(Initializer<VOut> initializer, Named named) {
        return aggregate(initializer, named, Materialized.with(null, null));
    }

    default KTable<K, VOut> aggregate(
            Initializer<VOut> initializer,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, Named.GENERATED, materialized);
    }

    KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Named named,
            Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized);

    /// Aggregates by key and time window.
    <W extends Window> TimeWindowedCogroupedKStream<K, VOut> windowedBy(Windows<W> windows);
    TimeWindowedCogroupedKStream<K, VOut> windowedBy(SlidingWindows windows);
    SessionWindowedCogroupedKStream<K, VOut> windowedBy(SessionWindows windows);
}
