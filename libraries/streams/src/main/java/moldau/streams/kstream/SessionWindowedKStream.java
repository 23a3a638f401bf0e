package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.SessionStore;

/// A grouped stream whose records are aggregated by key and session.
public interface SessionWindowedKStream<K, V> {
    /// Counts the records of each key and session.
    default KTable<Windowed<K>, Long> count() {
        return count(Named.GENERATED);
    }

    default KTable<Windowed<K>, Long> count(Named named) {
        return count(named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, Long> count(
            Materialized<K, Long, SessionStore<Bytes, byte[]>> materialized) {
        return count(Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, Long> count(
            Named named, Materialized<K, Long, SessionStore<Bytes, byte[]>> materialized);

    /// Combines the values of each key and session.
    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer) {
        return reduce(reducer, Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(Reducer<V> reducer, Named named) {
        return reduce(reducer, named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Materialized<K, V, SessionStore<Bytes, byte[]>> materialized) {
        return reduce(reducer, Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, V> reduce(
            Reducer<V> reducer, Named named,
            Materialized<K, V, SessionStore<Bytes, byte[]>> materialized);

    /// Aggregates the values of each key and session. The merger combines sessions that are merged.
    default <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Merger<? super K, VOut> sessionMerger) {
        return aggregate(
                initializer, aggregator, sessionMerger, Named.GENERATED, Materialized.with(null,
                null));
    }

    default <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Merger<? super K, VOut> sessionMerger, Named named) {
        return aggregate(
                initializer, aggregator, sessionMerger, named, Materialized.with(null, null));
    }

    default <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Merger<? super K, VOut> sessionMerger,
            Materialized<K, VOut, SessionStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, aggregator, sessionMerger, Named.GENERATED, materialized);
    }

    <VOut> KTable<Windowed<K>, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Merger<? super K, VOut> sessionMerger, Named named,
            Materialized<K, VOut, SessionStore<Bytes, byte[]>> materialized);

    /// Chooses whether to emit every update, or only the final result of a session.
    SessionWindowedKStream<K, V> emitStrategy(EmitStrategy emitStrategy);
}
