package moldau.streams.kstream;

import moldau.client.common.utils.Bytes;
import moldau.streams.state.WindowStore;

/// Several grouped streams that share one result per key and window.
public interface TimeWindowedCogroupedKStream<K, V> {
    /// Aggregates the values of all streams into one result per key and window.
    default KTable<Windowed<K>, V> aggregate(Initializer<V> initializer) {
        return aggregate(initializer, Named.GENERATED, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> aggregate(Initializer<V> initializer, Named named) {
        return aggregate(initializer, named, Materialized.with(null, null));
    }

    default KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer,
            Materialized<K, V, WindowStore<Bytes, byte[]>> materialized) {
        return aggregate(initializer, Named.GENERATED, materialized);
    }

    KTable<Windowed<K>, V> aggregate(
            Initializer<V> initializer, Named named,
            Materialized<K, V, WindowStore<Bytes, byte[]>> materialized);
}
