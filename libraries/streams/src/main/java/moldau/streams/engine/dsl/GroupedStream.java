package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.Objects;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.CogroupedKStream;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.KGroupedStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Reducer;
import moldau.streams.kstream.SessionWindowedKStream;
import moldau.streams.kstream.SessionWindows;
import moldau.streams.kstream.SlidingWindows;
import moldau.streams.kstream.TimeWindowedKStream;
import moldau.streams.kstream.Window;
import moldau.streams.kstream.Windows;
import moldau.streams.state.KeyValueStore;

/// The implementation of [KGroupedStream].
final class GroupedStream<K, V> implements KGroupedStream<K, V> {
    private final GraphPlace<K, V> at;
    private final boolean hasNewKeys;
    private final String requestedTopic;
    /// Later aggregations reuse this step if the application has named the repartition topic.
    private GraphStep repartition;

    /// @param requestedTopic name for the repartition topic, if the program gave one
    GroupedStream(GraphPlace<K, V> at, boolean hasNewKeys, String requestedTopic) {
        this.at = at;
        this.hasNewKeys = hasNewKeys;
        this.requestedTopic = requestedTopic;
    }

    GraphPlace<K, V> at() {
        return at;
    }

    /// Returns this stream as an aggregation input, repartitioned if its keys may have changed.
    ///
    /// @param isStoreNamed whether the program gave the store its name
    GraphPlace<K, V> partitionedByKey(String storeName, boolean isStoreNamed) {
        if (!hasNewKeys) {
            return at;
        }
        Repartition part = Repartition.of(at.names(), first(requestedTopic, storeName), at.keySerde(), at.valueSerde())
                .named(at.names(), requestedTopic != null || isStoreNamed);
        if (repartition == null || requestedTopic == null) {
            repartition = part.step();
        }
        return at.repartitioned(at.graph().add(at.step(), repartition));
    }

    @Override
    public KTable<K, Long> count(Named named) {
        return fold(Fold.count(), "AGGREGATE", named, Materialized.with(null, null), Serdes.Long());
    }

    @Override
    public KTable<K, Long> count(Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized) {
        at.names().skipBeforeCount(materialized);
        return fold(Fold.count(), "AGGREGATE", named, materialized, Serdes.Long());
    }

    @Override
    public KTable<K, V> reduce(
            Reducer<V> reducer, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(reducer, "reducer is null");
        return fold(Fold.of(reducer), "REDUCE", named, materialized, at.valueSerde());
    }

    @Override
    public <VOut> KTable<K, VOut> aggregate(
            Initializer<VOut> initializer, Aggregator<? super K, ? super V, VOut> aggregator,
            Named named, Materialized<K, VOut, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(initializer, "initializer is null");
        Objects.requireNonNull(aggregator, "aggregator is null");
        return fold(Fold.of(initializer, aggregator), "AGGREGATE", named, materialized, null);
    }

    /// @param valueSerde of the result, if the program gives none
    private <A> KTable<K, A> fold(
            Fold<K, V, A> fold, String kind, Named named,
            Materialized<K, A, KeyValueStore<Bytes, byte[]>> asked, Serde<A> valueSerde) {
        Objects.requireNonNull(named, "named is null");
        Objects.requireNonNull(asked, "materialized is null");
        String prefix = "KSTREAM-" + kind + "-";
        Serde<K> keys = first(asked.keySerde(), at.keySerde());
        Serde<A> values = first(asked.valueSerde(), valueSerde);
        String store = at.names().store(asked, prefix);
        String name = at.names().processor(named, prefix);
        FoldedRows<K, V, A> rows =
                new FoldedRows<>(fold, DslStores.rows(store, asked, keys, values));
        return new DslTable<>(partitionedByKey(store, asked.storeName() != null)
                .then(name, GraphStep.Effect.NONE, rows, keys, values), asked.storeName(), rows);
    }

    @Override
    public <W extends Window> TimeWindowedKStream<K, V> windowedBy(Windows<W> windows) {
        return new TimeWindowedStream<>(this, TimeOrSliding.of(windows));
    }

    @Override
    public TimeWindowedKStream<K, V> windowedBy(SlidingWindows windows) {
        return new TimeWindowedStream<>(this, TimeOrSliding.of(windows));
    }

    @Override
    public SessionWindowedKStream<K, V> windowedBy(SessionWindows windows) {
        return new SessionWindowedStream<>(this, windows);
    }

    @Override
    public <VOut> CogroupedKStream<K, VOut> cogroup(
            Aggregator<? super K, ? super V, VOut> aggregator) {
        Objects.requireNonNull(aggregator, "aggregator is null");
        return new CogroupedStream<K, VOut>().cogroup(this, aggregator);
    }

    /// Sources of the group before it is repartitioned.
    Set<String> sources() {
        return at.sources();
    }
}
