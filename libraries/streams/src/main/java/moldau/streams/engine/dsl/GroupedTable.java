package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.kstream.Aggregator;
import moldau.streams.kstream.Initializer;
import moldau.streams.kstream.KGroupedTable;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Reducer;
import moldau.streams.state.KeyValueStore;

/// The implementation of [KGroupedTable].
final class GroupedTable<K, V> implements KGroupedTable<K, V> {
    private final GraphPlace<K, V> at;
    private final String requestedTopic;
    /// Later aggregations reuse this step if the application has named the repartition topic.
    private GraphStep repartition;

    /// @param requestedTopic name for the repartition topic, if the program gave one
    GroupedTable(GraphPlace<K, V> at, String requestedTopic) {
        this.at = at;
        this.requestedTopic = requestedTopic;
    }

    @Override
    public KTable<K, Long> count(
            Named named, Materialized<K, Long, KeyValueStore<Bytes, byte[]>> materialized) {
        return fold(TableFold.count(), "KTABLE-AGGREGATE-", named, materialized, Serdes.Long());
    }

    @Override
    public KTable<K, V> reduce(
            Reducer<V> adder, Reducer<V> subtractor, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(adder, "adder is null");
        Objects.requireNonNull(subtractor, "subtractor is null");
        return fold(TableFold.of(adder, subtractor), "KTABLE-REDUCE-", named, materialized,
                at.valueSerde());
    }

    @Override
    public <VR> KTable<K, VR> aggregate(
            Initializer<VR> initializer, Aggregator<? super K, ? super V, VR> adder,
            Aggregator<? super K, ? super V, VR> subtractor, Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        Objects.requireNonNull(initializer, "initializer is null");
        Objects.requireNonNull(adder, "adder is null");
        Objects.requireNonNull(subtractor, "subtractor is null");
        return fold(TableFold.of(initializer, adder, subtractor), "KTABLE-AGGREGATE-", named,
                materialized, null);
    }

    private <A> KTable<K, A> fold(
            TableFold<K, V, A> fold, String prefix, Named named,
            Materialized<K, A, KeyValueStore<Bytes, byte[]>> asked, Serde<A> valueSerde) {
        Objects.requireNonNull(named, "named is null");
        Objects.requireNonNull(asked, "materialized is null");
        Names names = at.names();
        String store = names.store(asked, "KTABLE-AGGREGATE-");
        String sink = names.suffixed(named.name(), "-sink", "KSTREAM-SINK-");
        String source = names.suffixed(named.name(), "-source", "KSTREAM-SOURCE-");
        String name = names.processor(named, prefix);
        if (repartition == null || requestedTopic == null) {
            repartition = new GroupRepartition<>(sink, source,
                    first(requestedTopic, store) + "-repartition", at.keySerde(), at.valueSerde())
                    .step();
        }
        Serde<K> keys = first(asked.keySerde(), at.keySerde());
        Serde<A> values = first(asked.valueSerde(), valueSerde);
        GroupedRows<K, V, A> rows =
                new GroupedRows<>(fold, DslStores.rows(store, asked, keys, values));
        GraphPlace<K, A> place = at.repartitioned(at.graph().add(at.step(), repartition))
                .then(name, GraphStep.Effect.NONE, rows, keys, values);
        return new DslTable<>(place, asked.storeName(), rows);
    }
}
