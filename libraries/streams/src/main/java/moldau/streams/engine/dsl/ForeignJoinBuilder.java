package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.utils.Bytes;
import moldau.streams.DslStoreFormat;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.TableJoined;
import moldau.streams.kstream.ValueJoiner;
import moldau.streams.processor.ConnectedStoreProvider;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.state.DslKeyValueParams;
import moldau.streams.state.KeyValueBytesStoreSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;

/// Builds the nodes of a foreign-key join. The left table sends subscriptions through one topic to the partitions of
/// the foreign rows, and responses come back through another.
///
/// ```
/// left --> send --> (references) --> receive --> answer --> (answers) --> resolve --> result
///                                    foreign --> update --'
/// ```
record ForeignJoinBuilder<K, V, KO, VO, VR>(
        BiFunction<? super K, ? super V, ? extends KO> extractor,
        ValueJoiner<? super V, ? super VO, ? extends VR> joiner, TableJoined<K, KO> asked,
        Materialized<K, VR, KeyValueStore<Bytes, byte[]>> materialized, boolean isLeft) {
    private static final String PREFIX = "KTABLE-FK-JOIN-";

    ForeignJoinBuilder {
        Objects.requireNonNull(extractor, "foreignKeyExtractor is null");
        Objects.requireNonNull(joiner, "joiner is null");
        Objects.requireNonNull(asked, "tableJoined is null");
        Objects.requireNonNull(materialized, "materialized is null");
    }

    KTable<K, VR> join(DslTable<K, V> left, DslTable<KO, VO> foreign) {
        Objects.requireNonNull(foreign, "foreignKeyTable is null");
        left.rows().sendOldValues(true);
        foreign.rows().sendOldValues(true);
        Graph graph = left.at().graph();
        Names names = graph.names;
        Serde<K> keySerde = left.at().keySerde();
        Serde<KO> foreignKeySerde = foreign.at().keySerde();
        
        SubscriptionResponseSerde<VO> answers = new SubscriptionResponseSerde<>(foreign.at().valueSerde());

        String topic = topic(names, "-subscription-registration", "SUBSCRIPTION-REGISTRATION-");
        SubscriptionSerde<K> references = new SubscriptionSerde<>(keySerde, topic);
        GraphStep send = processor(graph, List.of(left.at().step()), name(names,
                "-subscription-registration-processor", PREFIX + "SUBSCRIPTION-REGISTRATION-"),
                new SubscriptionSend<>(left.rows(), extractor, isLeft, topic, foreignKeySerde,
                        left.at().valueSerde()));
        GraphStep source = through(graph, List.of(send), topic, "-subscription-registration",
                new TopologyNode.Writing(NullableSerdes.serializer(foreignKeySerde), references.serializer(),
                        toForeign()),
                Consumed.with(foreignKeySerde, references));
        copartition(graph, foreign.at(), source);

        String storeName = name(names, "-subscription-store", PREFIX + "SUBSCRIPTION-STATE-STORE-");
        DslStore store = store(storeName, references);
        SubscriptionKeys<KO, K> keys = new SubscriptionKeys<>(foreignKeySerde, keySerde);
        GraphStep receive = processor(graph, List.of(source),
                name(names, "-subscription-receive", PREFIX + "SUBSCRIPTION-PROCESSOR-"),
                new SubscriptionReceive<>(topic, keys, store));
        RowLookup.Source<KO, VO> foreignRows = foreign.rows().lookups();
        GraphStep answer = processor(graph, List.of(receive),
                name(names, "-subscription-join-foreign", PREFIX + "SUBSCRIPTION-PROCESSOR-"),
                new SubscriptionJoin<KO, VO, K>(foreignRows), foreignRows.stores());
        GraphStep update = processor(graph, List.of(foreign.at().step()),
                name(names, "-foreign-join-subscription", PREFIX + "SUBSCRIPTION-PROCESSOR-"),
                new ForeignUpdate<>(foreign.rows(), topic, keys, store));

        String back = topic(names, "-subscription-response", "SUBSCRIPTION-RESPONSE-");
        GraphStep answered = through(graph, List.of(answer, update), back, "-subscription-response",
                new TopologyNode.Writing(NullableSerdes.serializer(keySerde), answers.serializer(), toLeft()),
                Consumed.with(keySerde, answers));
        Set<String> sources = copartition(graph, left.at(), answered);
        RowLookup.Source<K, V> leftRows = left.rows().lookups();
        GraphStep resolve = processor(graph, List.of(answered), name(names,
                "-subscription-response-resolver",
                PREFIX + "SUBSCRIPTION-RESPONSE-RESOLVER-PROCESSOR-"),
                new ResponseJoin<>(leftRows, joiner, isLeft, topic, left.at().valueSerde()),
                leftRows.stores());
        return result(graph, resolve, sources, keySerde);
    }

    private KTable<K, VR> result(
            Graph graph, GraphStep resolve, Set<String> sources, Serde<K> leftKeySerde) {
        String name = name(graph.names, "-result", PREFIX + "OUTPUT-");
        String storeName = graph.names.store(materialized, PREFIX + "OUTPUT-");
        Serde<K> keys = first(materialized.keySerde(), leftKeySerde);
        SourceRows<K, VR> rows = new SourceRows<>(
                DslStores.rows(storeName, materialized, keys, materialized.valueSerde()),
                materialized.storeName() != null);
        GraphStep step = processor(graph, List.of(resolve), name, rows);
        return new DslTable<>(new GraphPlace<>(
                graph, step, name, sources, keys, materialized.valueSerde()),
                materialized.storeName(), rows);
    }

    private String name(Names names, String suffix, String prefix) {
        return names.suffixed(asked.name(), suffix, prefix);
    }

    private String topic(Names names, String suffix, String prefix) {
        return name(names, suffix, PREFIX + prefix) + "-topic";
    }

    private static GraphStep processor(
            Graph graph, List<GraphStep> parents, String name,
            ConnectedStoreProvider supplier) {
        return processor(graph, parents, name, supplier, Set.of());
    }

    private static GraphStep processor(
            Graph graph, List<GraphStep> parents, String name,
            ConnectedStoreProvider supplier, Set<String> stores) {
        return graph.add(parents, new GraphStep(
                name, GraphPlace.worker(name, supplier, stores.toArray(String[]::new))));
    }

    /// Adds a sink and a source that pass records through an internal repartition topic.
    private GraphStep through(
            Graph graph, List<GraphStep> parents, String topic, String suffix, TopologyNode.Writing writing,
            Consumed<?, ?> consumed) {
        String sink = name(graph.names, suffix + "-sink", "KTABLE-SINK-");
        GraphStep written = graph.add(parents, new GraphStep(sink, (blueprint, names) -> {
            blueprint.repartitionTopic(topic, null);
            blueprint.add(new TopologyNode.Sink(sink, new TopologyNode.FixedTopic(topic), writing, names));
        }));
        String source = name(graph.names, suffix + "-source", "KTABLE-SOURCE-");
        return graph.add(written, new StreamSource(source, Set.of(topic), null, consumed).step());
    }

    private static Set<String> copartition(Graph graph, GraphPlace<?, ?> table, GraphStep source) {
        Set<String> sources = new HashSet<>(table.sources());
        sources.add(source.name);
        graph.copartition(sources);
        return sources;
    }

    private StreamPartitioner<KO, Subscription<K>> toForeign() {
        StreamPartitioner<KO, Void> given = asked.otherPartitioner();
        return given == null ? null : (topic, key, _, numPartitions) ->
                one(given.partitions(topic, key, null, numPartitions));
    }

    private static Optional<Set<Integer>> one(Optional<Set<Integer>> chosen) {
        if (chosen.isPresent() && chosen.get().size() != 1) {
            throw new IllegalArgumentException("A row of a table lies in one partition, but the partitioner of a join"
                    + " by foreign key chose " + chosen.get() + ".");
        }
        return chosen;
    }

    /// Routes each response to the partition that sent the subscription, or by the left table's custom partitioner.
    private StreamPartitioner<K, Subscription.Response<VO>> toLeft() {
        StreamPartitioner<K, Void> given = asked.partitioner();
        return (topic, key, answer, numPartitions) -> {
            if (given != null) {
                return one(given.partitions(topic, key, null, numPartitions));
            }
            return answer.partition() == null
                    ? Optional.empty() : Optional.of(Set.of(answer.partition()));
        };
    }

    private DslStore store(String name, Serde<Subscription<K>> references) {
        return new DslStore(name, Materialized.with(null, null), false, settings -> {
            KeyValueBytesStoreSupplier supplier = settings.suppliers().keyValueStore(
                    new DslKeyValueParams(name, settings.format()));
            return settings.format() == DslStoreFormat.HEADERS
                    ? Stores.timestampedKeyValueStoreWithHeadersBuilder(
                            supplier, Serdes.Bytes(), references)
                    : Stores.timestampedKeyValueStoreBuilder(supplier, Serdes.Bytes(), references);
        });
    }
}
