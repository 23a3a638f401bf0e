package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.kstream.BranchedKStream;
import moldau.streams.kstream.ForeachAction;
import moldau.streams.kstream.GlobalKTable;
import moldau.streams.kstream.Grouped;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.Joined;
import moldau.streams.kstream.KGroupedStream;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.KeyValueMapper;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Predicate;
import moldau.streams.kstream.Printed;
import moldau.streams.kstream.Produced;
import moldau.streams.kstream.Repartitioned;
import moldau.streams.kstream.StreamJoined;
import moldau.streams.kstream.ValueJoinerWithKey;
import moldau.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import moldau.streams.kstream.ValueMapperWithKey;
import moldau.streams.kstream.internals.WindowedSerializer;
import moldau.streams.processor.ConnectedStoreProvider;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.processor.TopicNameExtractor;
import moldau.streams.processor.api.FixedKeyProcessorSupplier;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.state.KeyValueStore;

/// The implementation of [KStream].
final class DslStream<K, V> implements KStream<K, V> {
    private final GraphPlace<K, V> at;
    private final boolean hasNewKeys;
    /// The repartition step of this stream's first join. Later joins reuse it unless they name their own topic.
    private GraphStep repartition;

    /// @param hasNewKeys whether an upstream operator may have changed the keys, so that a repartition is required
    DslStream(GraphPlace<K, V> at, boolean hasNewKeys) {
        this.at = at;
        this.hasNewKeys = hasNewKeys;
    }

    GraphPlace<K, V> at() {
        return at;
    }

    boolean hasNewKeys() {
        return hasNewKeys;
    }

    @Override
    public KStream<K, V> filter(Predicate<? super K, ? super V> predicate, Named named) {
        needed(predicate, "predicate");
        return same(named, "KSTREAM-FILTER-", Stateless.filter(predicate));
    }

    @Override
    public KStream<K, V> filterNot(Predicate<? super K, ? super V> predicate, Named named) {
        needed(predicate, "predicate");
        return same(named, "KSTREAM-FILTER-",
                Stateless.filter((key, value) -> !predicate.test(key, value)));
    }

    @Override
    public KStream<K, V> peek(ForeachAction<? super K, ? super V> action, Named named) {
        needed(action, "action");
        return same(named, "KSTREAM-PEEK-", Stateless.peek(action));
    }

    private DslStream<K, V> same(Named named, String prefix, ProcessorSupplier<K, V, K, V> supplier) {
        return new DslStream<>(at.then(name(named, prefix), GraphStep.Effect.NONE, supplier,
                at.keySerde(), at.valueSerde()), hasNewKeys);
    }

    private String name(Named named, String prefix) {
        needed(named, "named");
        return at.names().processor(named, prefix);
    }

    private static void needed(Object given, String parameter) {
        Objects.requireNonNull(given, () -> parameter + " is null");
    }

    @Override
    public <KOut> KStream<KOut, V> selectKey(
            KeyValueMapper<? super K, ? super V, ? extends KOut> mapper, Named named) {
        needed(mapper, "mapper");
        return new DslStream<>(at.then(name(named, "KSTREAM-KEY-SELECT-"), GraphStep.Effect.NEW_KEYS,
                Stateless.selectKey(mapper), null, at.valueSerde()), true);
    }

    @Override
    public <VOut> KStream<K, VOut> mapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends VOut> mapper, Named named) {
        needed(mapper, "mapper");
        return new DslStream<>(at.then(name(named, "KSTREAM-MAPVALUES-"), GraphStep.Effect.NEW_VALUES,
                Stateless.mapValues(mapper), at.keySerde(), null), hasNewKeys);
    }

    @Override
    public <KOut, VOut> KStream<KOut, VOut> map(
            KeyValueMapper<? super K, ? super V,
                    ? extends KeyValue<? extends KOut, ? extends VOut>> mapper,
            Named named) {
        needed(mapper, "mapper");
        return new DslStream<>(at.then(name(named, "KSTREAM-MAP-"), GraphStep.Effect.NEW_KEYS,
                Stateless.map(mapper), null, null), true);
    }

    @Override
    public <KR, VOut> KStream<KR, VOut> flatMap(
            KeyValueMapper<? super K, ? super V,
                    ? extends Iterable<? extends KeyValue<? extends KR, ? extends VOut>>> mapper,
            Named named) {
        needed(mapper, "mapper");
        return new DslStream<>(at.then(name(named, "KSTREAM-FLATMAP-"), GraphStep.Effect.NEW_KEYS,
                Stateless.flatMap(mapper), null, null), true);
    }

    @Override
    public <VOut> KStream<K, VOut> flatMapValues(
            ValueMapperWithKey<? super K, ? super V, ? extends Iterable<? extends VOut>> mapper,
            Named named) {
        needed(mapper, "mapper");
        return new DslStream<>(at.then(name(named, "KSTREAM-FLATMAPVALUES-"), GraphStep.Effect.NEW_VALUES,
                Stateless.flatMapValues(mapper), at.keySerde(), null), hasNewKeys);
    }

    @Override
    public void print(Printed<K, V> printed) {
        needed(printed, "printed");
        String name = at.names().processor(printed.name(), "KSTREAM-PRINTER-");
        at.end(name, new Printing<>(printed, at.name()));
    }

    @Override
    public void foreach(ForeachAction<? super K, ? super V> action, Named named) {
        needed(action, "action");
        at.end(name(named, "KSTREAM-FOREACH-"), Stateless.foreach(action));
    }

    @Override
    public BranchedKStream<K, V> split(Named named) {
        return new Branches<>(this, name(named, "KSTREAM-BRANCH-"));
    }

    @Override
    public KStream<K, V> merge(KStream<K, V> otherStream, Named named) {
        needed(otherStream, "stream");
        DslStream<K, V> other = (DslStream<K, V>) otherStream;
        String name = name(named, "KSTREAM-MERGE-");
        Set<String> sources = new HashSet<>(at.sources());
        sources.addAll(other.at.sources());
        GraphStep step = at.graph().add(List.of(at.step(), other.at.step()), new GraphStep(
                name, GraphStep.Effect.MERGE, GraphPlace.worker(name, Stateless.pass())));
        return new DslStream<>(new GraphPlace<>(at.graph(), step, name, sources, null, null),
                hasNewKeys || other.hasNewKeys);
    }

    @Override
    public KStream<K, V> repartition(Repartitioned<K, V> repartitioned) {
        needed(repartitioned, "repartitioned");
        String name = repartitioned.name() != null
                ? repartitioned.name() : at.names().processor("KSTREAM-REPARTITION-");
        GraphPlace<K, V> typed = at.withSerdes(first(repartitioned.keySerde(), at.keySerde()),
                first(repartitioned.valueSerde(), at.valueSerde()));
        Repartition part = Repartition.of(at.names(), name, typed.keySerde(), typed.valueSerde())
                .named(at.names(), repartitioned.name() != null)
                .asked(repartitioned.numberOfPartitions(), repartitioned.streamPartitioner());
        return new DslStream<>(typed.repartitioned(at.graph().add(at.step(), part.step())), false);
    }

    @Override
    public void to(String topic, Produced<K, V> produced) {
        needed(topic, "topic");
        write(new TopologyNode.FixedTopic(topic), produced);
    }

    @Override
    public void to(TopicNameExtractor<K, V> topicExtractor, Produced<K, V> produced) {
        needed(topicExtractor, "topicExtractor");
        write(topicExtractor, produced);
    }

    private void write(TopicNameExtractor<?, ?> topics, Produced<K, V> produced) {
        needed(produced, "produced");
        String name = at.names().processor(produced.name(), "KSTREAM-SINK-");
        Serializer<K> keys = NullableSerdes.serializer(first(produced.keySerde(), at.keySerde()));
        Serializer<V> values = NullableSerdes.serializer(first(produced.valueSerde(), at.valueSerde()));
        StreamPartitioner<?, ?> partitioner = produced.streamPartitioner();
        if (partitioner == null && keys instanceof WindowedSerializer<?> windowed) {
            partitioner = new WindowedPartitioner<>(windowed);
        }
        TopologyNode.Writing writing = new TopologyNode.Writing(keys, values, partitioner);
        at.graph().add(at.step(), new GraphStep(name, (blueprint, parents) ->
                blueprint.add(new TopologyNode.Sink(name, topics, writing, parents))));
    }

    @Override
    public KTable<K, V> toTable(
            Named named, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        needed(materialized, "materialized");
        String name = name(named, "KSTREAM-TOTABLE-");
        GraphPlace<K, V> typed = at.withSerdes(first(materialized.keySerde(), at.keySerde()),
                first(materialized.valueSerde(), at.valueSerde()));
        String store = at.names().store(materialized, "KSTREAM-TOTABLE-");
        if (hasNewKeys) {
            Repartition part = Repartition.of(at.names(), name, typed.keySerde(), typed.valueSerde())
                    .named(at.names(), named.name() != null);
            typed = typed.repartitioned(at.graph().add(at.step(), part.step()));
        }
        SourceRows<K, V> rows = new SourceRows<>(
                DslStores.rows(store, materialized, typed.keySerde(), typed.valueSerde()),
                materialized.storeName() != null);
        return new DslTable<>(typed.then(name, GraphStep.Effect.NONE, rows, typed.keySerde(),
                typed.valueSerde()), materialized.storeName(), rows);
    }

    @Override
    public KGroupedStream<K, V> groupByKey(Grouped<K, V> grouped) {
        needed(grouped, "grouped");
        return new GroupedStream<>(at.withSerdes(first(grouped.keySerde(), at.keySerde()),
                first(grouped.valueSerde(), at.valueSerde())), hasNewKeys, grouped.name());
    }

    @Override
    public <KOut> KGroupedStream<KOut, V> groupBy(
            KeyValueMapper<? super K, ? super V, KOut> mapper, Grouped<KOut, V> grouped) {
        needed(mapper, "keySelector");
        needed(grouped, "grouped");
        String name = at.names().processor(grouped.name(), "KSTREAM-KEY-SELECT-");
        return new GroupedStream<>(at.then(name, GraphStep.Effect.NEW_KEYS, Stateless.selectKey(mapper),
                grouped.keySerde(), first(grouped.valueSerde(), at.valueSerde())),
                true, grouped.name());
    }

    @Override
    public <VRight, VOut> KStream<K, VOut> join(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows, StreamJoined<K, V, VRight> streamJoined) {
        return new StreamJoinBuilder<K, V, VRight, VOut>(joiner, windows, streamJoined, false, false)
                .join(this, (DslStream<K, VRight>) otherStream);
    }

    @Override
    public <VRight, VOut> KStream<K, VOut> leftJoin(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows, StreamJoined<K, V, VRight> streamJoined) {
        return new StreamJoinBuilder<K, V, VRight, VOut>(joiner, windows, streamJoined, true, false)
                .join(this, (DslStream<K, VRight>) otherStream);
    }

    @Override
    public <VRight, VOut> KStream<K, VOut> outerJoin(
            KStream<K, VRight> otherStream,
            ValueJoinerWithKey<? super K, ? super V, ? super VRight, ? extends VOut> joiner,
            JoinWindows windows, StreamJoined<K, V, VRight> streamJoined) {
        return new StreamJoinBuilder<K, V, VRight, VOut>(joiner, windows, streamJoined, true, true)
                .join(this, (DslStream<K, VRight>) otherStream);
    }

    /// Returns this stream as a join input, repartitioned if its keys may have changed.
    ///
    /// @param asked the application's name for the repartition topic, or null
    GraphPlace<K, V> forJoin(String asked, Serde<K> keySerde, Serde<V> valueSerde) {
        GraphPlace<K, V> typed = at.withSerdes(
                first(keySerde, at.keySerde()), first(valueSerde, at.valueSerde()));
        if (!hasNewKeys) {
            return typed;
        }
        String topic = first(asked, at.name());
        Repartition part = Repartition.of(at.names(), topic, typed.keySerde(), typed.valueSerde())
                .named(at.names(), asked != null);
        if (repartition == null || !topic.equals(at.name())) {
            repartition = at.graph().add(at.step(), part.step());
        }
        return typed.repartitioned(repartition);
    }

    @Override
    public <TableValue, VOut> KStream<K, VOut> join(
            KTable<K, TableValue> table,
            ValueJoinerWithKey<? super K, ? super V, ? super TableValue, ? extends VOut> joiner,
            Joined<K, V, TableValue> joined) {
        return joinTable(table, joiner, joined, false);
    }

    @Override
    public <VTable, VOut> KStream<K, VOut> leftJoin(
            KTable<K, VTable> table,
            ValueJoinerWithKey<? super K, ? super V, ? super VTable, ? extends VOut> joiner,
            Joined<K, V, VTable> joined) {
        return joinTable(table, joiner, joined, true);
    }

    private <VTable, VOut> KStream<K, VOut> joinTable(
            KTable<K, VTable> other,
            ValueJoinerWithKey<? super K, ? super V, ? super VTable, ? extends VOut> joiner,
            Joined<K, V, VTable> joined, boolean isLeft) {
        needed(other, "table");
        needed(joiner, "joiner");
        needed(joined, "joined");
        DslTable<K, VTable> table = (DslTable<K, VTable>) other;
        GraphPlace<K, V> place = forJoin(joined.name(), joined.keySerde(), joined.valueSerde());
        Set<String> sources = place.copartitionedWith(List.of(table.at()));
        String name = at.names().processor(
                joined.name(), isLeft ? "KSTREAM-LEFTJOIN-" : "KSTREAM-JOIN-");
        StreamTableJoin<K, V, K, VTable, VOut> part = new StreamTableJoin<>(name,
                table.rows().lookups(), (key, _) -> key,
                (key, _, value, row) -> joiner.apply(key, value, row), isLeft);
        if (joined.gracePeriod() != null) {
            String buffer = part.waits(joined.gracePeriod(), table.rows(), place.keySerde(), place.valueSerde());
            if (joined.name() == null) at.names().generatedStore(buffer, true);
        }
        GraphStep step = at.graph().add(place.step(), part.step());
        return new DslStream<>(new GraphPlace<>(
                at.graph(), step, name, sources, place.keySerde(), null), false);
    }

    @Override
    public <GlobalKey, GlobalValue, VOut> KStream<K, VOut> join(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super GlobalKey, ? super V,
                    ? super GlobalValue, ? extends VOut> joiner,
            Named named) {
        return joinGlobal(globalTable, mapper, joiner, named, false);
    }

    @Override
    public <GlobalKey, GlobalValue, VOut> KStream<K, VOut> leftJoin(
            GlobalKTable<GlobalKey, GlobalValue> globalTable,
            KeyValueMapper<? super K, ? super V, ? extends GlobalKey> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super GlobalKey, ? super V,
                    ? super GlobalValue, ? extends VOut> joiner,
            Named named) {
        return joinGlobal(globalTable, mapper, joiner, named, true);
    }

    private <KG, VG, VOut> KStream<K, VOut> joinGlobal(
            GlobalKTable<KG, VG> table, KeyValueMapper<? super K, ? super V, ? extends KG> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super KG, ? super V, ? super VG,
                    ? extends VOut> joiner,
            Named named, boolean isLeft) {
        needed(table, "globalTable");
        needed(mapper, "keySelector");
        needed(joiner, "joiner");
        String name = name(named, "KSTREAM-LEFTJOIN-");
        StreamTableJoin<K, V, KG, VG, VOut> part = new StreamTableJoin<>(
                name, ((GlobalTable<KG, VG>) table).lookups(), mapper, joiner, isLeft);
        GraphStep step = at.graph().add(at.step(), part.step());
        return new DslStream<>(new GraphPlace<>(at.graph(), step, name, at.sources(), at.keySerde(), null),
                hasNewKeys);
    }

    @Override
    public <KOut, VOut> KStream<KOut, VOut> process(
            ProcessorSupplier<? super K, ? super V, ? extends KOut, ? extends VOut> supplier,
            Named named, String... stateStoreNames) {
        needed(supplier, "processorSupplier");
        at.graph().checkSupplier(supplier);
        return new DslStream<>(
                process(supplier, named, "KSTREAM-PROCESSOR-", GraphStep.Effect.NEW_KEYS, stateStoreNames, null), true);
    }

    @Override
    public <VOut> KStream<K, VOut> processValues(
            FixedKeyProcessorSupplier<? super K, ? super V, ? extends VOut> supplier,
            Named named, String... stateStoreNames) {
        needed(supplier, "processorSupplier");
        at.graph().checkSupplier(supplier);
        return new DslStream<>(process(supplier, named, "KSTREAM-PROCESSVALUES-", GraphStep.Effect.NEW_VALUES,
                stateStoreNames, at.keySerde()), hasNewKeys);
    }

    /// @param effect whether the processor may change keys or values. Optimizations consider it only if the application
    ///     opts in, because doing so changes the internal topics of existing applications.
    private <KOut, VOut> GraphPlace<KOut, VOut> process(ConnectedStoreProvider supplier, Named named, String prefix,
            GraphStep.Effect effect, String[] stores, Serde<KOut> keySerde) {
        needed(named, "named");
        Arrays.stream(stores).forEach(store -> needed(store, "state store name"));
        String name = named.name() != null ? named.name() : at.names().processor(prefix);
        GraphStep step = at.graph().add(at.step(), new GraphStep(name,
                at.graph().settings().distrustsProcessors() ? effect : GraphStep.Effect.NONE,
                GraphPlace.worker(name, supplier, stores)));
        return new GraphPlace<>(at.graph(), step, name, at.sources(), keySerde, null);
    }
}
