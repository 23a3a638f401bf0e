package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.SessionStore;

/// Several grouped streams that share one result per key and session.
public interface SessionWindowedCogroupedKStream<K, V> {
    /// Aggregates the values of all streams into one result per key and session. The merger combines sessions that are
    /// merged.
    default KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer, Merger<? super K, V> sessionMerger) {
        return aggregate(
                initializer, sessionMerger, Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer, Merger<? super K, V> sessionMerger, Named named) {
        return aggregate(initializer, sessionMerger, named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer, Merger<? super K, V> sessionMerger,
            Materialized<K, V, SessionStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, sessionMerger, Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer, Merger<? super K, V> sessionMerger, Named named,
            Materialized<K, V, SessionStore<Bytes, byte[]>> materialized);
}
