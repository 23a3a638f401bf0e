package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.KGroupedTable;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.KeyValueMapper;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Predicate;
import moldau.streams.kstream.Suppressed;
import moldau.streams.kstream.TableJoined;
import moldau.streams.kstream.ValueJoiner;
import moldau.streams.kstream.ValueMapperWithKey;
import moldau.streams.kstream.ValueTransformerWithKeySupplier;
import moldau.streams.kstream.internals.KTableImpl;
import moldau.streams.kstream.internals.Suppression;
import moldau.streams.processor.ConnectedStoreProvider;
import moldau.streams.state.KeyValueStore;

/// The implementation of [KTable].
final class DslTable<K, V> extends KTableImpl<K, Object, V> {
    private final GraphPlace<K, V> at;
    private final String queryableStoreName;
    private final Rows<K, V> rows;

    /// @param queryableStoreName null if the table cannot be queried
    /// @param rows the operator that produces the table
    DslTable(GraphPlace<K, V> at, String queryableStoreName, Rows<K, V> rows) {
        this.at = at;
        this.queryableStoreName = queryableStoreName;
        this.rows = rows;
    }

    GraphPlace<K, V> at() {
        return at;
    }

    Rows<K, V> rows() {
        return rows;
    }

    @Override
    public String queryableStoreName() {
        return queryableStoreName;
    }

    @Override
    public Serde<K> keySerde() {
        return at.keySerde();
    }

    @Override
    public Serde<V> valueSerde() {
        return at.valueSerde();
    }


    String name() {
        return at.name();
    }

    private static void needed(Object given, String parameter) {
        Objects.requireNonNull(given, () -> parameter + " is null");
    }

    private <VR, R extends Rows<K, VR> & ConnectedStoreProvider> DslTable<K, VR> then(
            String name, R made, Serde<K> keySerde, Serde<VR> valueSerde, String queryable) {
        return new DslTable<>(at.then(name, GraphStep.Effect.NONE, made, keySerde, valueSerde),
                queryable, made);
    }

    /// Returns the requested store, or null if `Materialized` names none. The latter still consumes a name index.
    private <VR> DslStore store(
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> asked, String prefix,
            Serde<VR> valueSerde) {
        needed(asked, "materialized");
        if (asked.storeName() == null) {
            at.names().store(prefix);
            return null;
        }
        return DslStores.rows(asked.storeName(), asked, first(asked.keySerde(), at.keySerde()), valueSerde);
    }

    /// Returns the store of a join result, which is materialized even if `Materialized` names no store.
    private <VR> DslStore joinStore(Materialized<K, VR, KeyValueStore<Bytes, byte[]>> asked) {
        needed(asked, "materialized");
        if (at.names().areFormer()) return store(asked, "KTABLE-MERGE-", asked.valueSerde());
        String name = at.names().store(asked, "KTABLE-MERGE-");
        if (asked.storeName() == null) at.names().former().added(name);
        return DslStores.rows(name, asked, first(asked.keySerde(), at.keySerde()), asked.valueSerde());
    }

    @Override
    public KTable<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, true, named, null, at.keySerde(), at.valueSerde());
    }

    @Override
    public KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Serde<V> values = first(materialized.valueSerde(), at.valueSerde());
        return filter(predicate, true, named, store(materialized, "KTABLE-FILTER-", values),
                first(materialized.keySerde(), at.keySerde()), values);
    }

    @Override
    public KTable<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        return filter(predicate, false, named, null, at.keySerde(), at.valueSerde());
    }

    @Override
    public KTable<K, V> filterNot(
            Predicate<? super K, ? super V> predicate, Named named,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Serde<V> values = first(materialized.valueSerde(), at.valueSerde());
        return filter(predicate, false, named, store(materialized, "KTABLE-FILTER-", values),
                first(materialized.keySerde(), at.keySerde()), values);
    }

    private KTable<K, V> filter(
            Predicate<? super K, ? super V> predicate, boolean keeps, Named named,
            DslStore store, Serde<K> keySerde, Serde<V> valueSerde) {
        needed(predicate, "predicate");
        needed(named, "named");
        String name = at.names().processor(named, "KTABLE-FILTER-");
        ComputedRows<K, V, V> made = ComputedRows.filtered(rows,
                (key, value) -> predicate.test(key, value) == keeps ? value : null, store);
        return then(name, made, keySerde, valueSerde, store == null ? null : store.name());
    }

    @Override
    public <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Named named) {
        return mapValues(mapper, named, null, at.keySerde(), null);
    }

    @Override
    public <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return mapValues(mapper, named,
                store(materialized, "KTABLE-MAPVALUES-", materialized.valueSerde()),
                first(materialized.keySerde(), at.keySerde()), materialized.valueSerde());
    }

    private <VR> KTable<K, VR> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VR> mapper, Named named,
            DslStore store, Serde<K> keySerde, Serde<VR> valueSerde) {
        needed(mapper, "mapper");
        needed(named, "named");
        String name = at.names().processor(named, "KTABLE-MAPVALUES-");
        ComputedRows<K, V, VR> made = ComputedRows.mapped(rows, mapper::apply, store);
        return then(name, made, keySerde, valueSerde, store == null ? null : store.name());
    }

    @Override
    public <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            Named named, String... stateStoreNames) {
        return transformValues(supplier, null, named, stateStoreNames, at.keySerde(), null);
    }

    @Override
    public <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized, Named named,
            String... stateStoreNames) {
        needed(materialized, "materialized");
        DslStore store = null;
        if (materialized.storeName() == null) at.names().skipFormerly();
        else store = store(materialized, "KTABLE-TRANSFORMVALUES-", materialized.valueSerde());
        return transformValues(supplier, store, named,
                stateStoreNames, first(materialized.keySerde(), at.keySerde()),
                materialized.valueSerde());
    }

    private <VR> KTable<K, VR> transformValues(
            ValueTransformerWithKeySupplier<? super K, ? super V, ? extends VR> supplier,
            DslStore store, Named named, String[] stores, Serde<K> keySerde,
            Serde<VR> valueSerde) {
        needed(supplier, "transformerSupplier");
        needed(named, "named");
        String name = at.names().processor(named, "KTABLE-TRANSFORMVALUES-");
        TransformedRows<K, V, VR> made =
                new TransformedRows<>(rows, supplier, store, Set.of(stores));
        GraphStep step = at.graph().add(at.step(), new GraphStep(name, GraphPlace.worker(name, made, stores)));
        return new DslTable<>(new GraphPlace<>(
                at.graph(), step, name, at.sources(), keySerde, valueSerde),
                store == null ? null : store.name(), made);
    }

    @Override
    public KStream<K, V> toStream(Named named) {
        needed(named, "named");
        String name = at.names().processor(named, "KTABLE-TOSTREAM-");
        return new DslStream<>(at.then(name, GraphStep.Effect.NONE,
                Stateless.<K, Change<V>, V>mapValues((_, change) -> change.newValue()),
                at.keySerde(), at.valueSerde()), false);
    }

    @Override
    public <KR> KStream<KR, V> toStream(
            KeyValueMapper<? super K, ? super V, ? extends KR> mapper, Named named) {
        if (at.names().areFormer()) return toStream().selectKey(mapper, named);
        DslStream<KR, V> keyed = (DslStream<KR, V>) toStream(named).<KR>selectKey(mapper);
        if (named.name() != null) {
            // A downstream join names its repartition topic after the key-changing processor.
            at.names().former().renamed(keyed.at().name() + "-repartition", named.name() + "-repartition");
        }
        return keyed;
    }

    @Override
    public KTable<K, V> suppress(Suppressed<? super K> suppressed) {
        needed(suppressed, "suppressed");
        if (!(suppressed instanceof Suppression<? super K> asked)) {
            throw new IllegalArgumentException(suppressed.getClass().getName()
                    + " is not supported. Use Suppressed.untilWindowCloses or untilTimeLimit.");
        }
        String name = asked.name() != null
                ? asked.name() : at.names().processor("KTABLE-SUPPRESS-");
        String store = asked.name() != null
                ? asked.name() + "-store" : at.names().store("KTABLE-SUPPRESS-");
        SuppressedRows<K, V> made = SuppressedRows.of(asked, at, rows, store);
        if (asked.name() == null && made.isLogged()) at.names().generatedChangelog(store);
        GraphStep step = at.graph().add(at.step(), new GraphStep(name, made.part(name)));
        return new DslTable<>(
                new GraphPlace<>(at.graph(), step, name, at.sources(), at.keySerde(), at.valueSerde()), null, made);
    }

    @Override
    public <KR, VR> KGroupedTable<KR, VR> groupBy(
            KeyValueMapper<? super K, ? super V,
                    ? extends KeyValue<? extends KR, ? extends VR>> mapper,
            Grouped<KR, VR> grouped) {
        needed(mapper, "selector");
        needed(grouped, "grouped");
        String name = at.names().processor(grouped.name(), "KTABLE-SELECT-");
        rows.sendOldValues(true);
        return new GroupedTable<>(at.then(name, GraphStep.Effect.NONE,
                new GroupedChange<>(rows, mapper), grouped.keySerde(), grouped.valueSerde()),
                grouped.name());
    }

    @Override
    public <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named) {
        return join(other, new TableJoin<V, VO, VR>(joiner, false, false), named, null, null);
    }

    @Override
    public <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named, Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(other, new TableJoin<V, VO, VR>(joiner, false, false), named, materialized,
                joinStore(materialized));
    }

    @Override
    public <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named) {
        return join(other, new TableJoin<V, VO, VR>(joiner, false, true), named, null, null);
    }

    @Override
    public <VO, VR> KTable<K, VR> leftJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named, Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(other, new TableJoin<V, VO, VR>(joiner, false, true), named, materialized,
                joinStore(materialized));
    }

    @Override
    public <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named) {
        return join(other, new TableJoin<V, VO, VR>(joiner, true, true), named, null, null);
    }

    @Override
    public <VO, VR> KTable<K, VR> outerJoin(
            KTable<K, VO> other, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            Named named, Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return join(other, new TableJoin<V, VO, VR>(joiner, true, true), named, materialized,
                joinStore(materialized));
    }

    private <VO, VR> KTable<K, VR> join(
            KTable<K, VO> other, TableJoin<V, VO, VR> join, Named named,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> asked, DslStore store) {
        needed(other, "other");
        needed(join.joiner(), "joiner");
        needed(named, "named");
        DslTable<K, VO> right = (DslTable<K, VO>) other;
        Set<String> sources = at.copartitionedWith(List.of(right.at));
        if (join.rightIsOptional()) {
            rows.sendOldValues(true);
        }
        if (join.leftIsOptional()) {
            right.rows.sendOldValues(true);
        }
        JoinedRows<K, V, VO, VR> made =
                new JoinedRows<>(this, right, join, store, named.name(), at.names());
        GraphStep step = at.graph().add(
                List.of(at.step(), right.at.step()), new GraphStep(made.name(), made));
        Serde<K> keys = asked == null ? at.keySerde() : first(asked.keySerde(), at.keySerde());
        Serde<VR> values = asked == null ? null : asked.valueSerde();
        return new DslTable<>(new GraphPlace<>(at.graph(), step, made.name(), sources, keys, values),
                store == null ? null : store.name(), made);
    }

    @Override
    public <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined) {
        return join(other, foreignKeyExtractor, joiner, tableJoined,
                Materialized.with(null, null));
    }

    @Override
    public <VR, KO, VO> KTable<K, VR> join(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return new ForeignJoinBuilder<K, V, KO, VO, VR>(
                foreignKeyExtractor, joiner, tableJoined, materialized, false)
                .join(this, (DslTable<KO, VO>) other);
    }

    @Override
    public <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined) {
        return leftJoin(other, foreignKeyExtractor, joiner, tableJoined,
                Materialized.with(null, null));
    }

    @Override
    public <VR, KO, VO> KTable<K, VR> leftJoin(
            KTable<KO, VO> other,
            BiFunction<? super K, ? super V, ? extends KO> foreignKeyExtractor,
            ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
            TableJoined<K, KO> tableJoined,
            Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized) {
        return new ForeignJoinBuilder<K, V, KO, VO, VR>(
                foreignKeyExtractor, joiner, tableJoined, materialized, true)
                .join(this, (DslTable<KO, VO>) other);
    }
}
