package moldau.streams.engine.dsl;

import static moldau.streams.engine.dsl.GraphPlace.first;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.errors.TopologyException;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.GlobalKTable;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.StoreBuilder;

/// The implementation of `StreamsBuilder`. It creates the source streams and tables, and turns their logical graph into
/// a topology.
public final class DslBuilder {
    private final Graph graph;

    /// @param draft gets the nodes when the program is built
    /// @param supplierCheck refuses a supplier that cannot give each task a processor of its own
    public DslBuilder(TopologyDraft draft, Consumer<Supplier<?>> supplierCheck) {
        this.graph = new Graph(draft, supplierCheck);
    }

    /// Reads topics as one stream.
    public <K, V> KStream<K, V> stream(Collection<String> topics, Consumed<K, V> consumed) {
        Objects.requireNonNull(topics, "topics is null");
        
        return stream(new LinkedHashSet<>(topics), null, consumed);
    }

    /// Reads all topics whose names match as one stream.
    public <K, V> KStream<K, V> stream(Pattern pattern, Consumed<K, V> consumed) {
        Objects.requireNonNull(pattern, "topicPattern is null");
        return stream(Set.of(), pattern, consumed);
    }

    private <K, V> KStream<K, V> stream(
            Set<String> topics, Pattern pattern, Consumed<K, V> consumed) {
        Objects.requireNonNull(consumed, "consumed is null");
        String name = graph.names.processor(consumed.name(), "KSTREAM-SOURCE-");
        GraphStep step = graph.add(
                graph.root, new StreamSource(name, topics, pattern, consumed).step());
        return new DslStream<>(new GraphPlace<>(graph, step, name, Set.of(name), consumed.keySerde(),
                consumed.valueSerde()), false);
    }

    /// Reads a topic as a table.
    public <K, V> KTable<K, V> table(
            String topic, Consumed<K, V> consumed,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Source<K, V> source = new Source<>(graph, topic, consumed, materialized, false);
        GraphStep step = source.read();
        return new DslTable<>(new GraphPlace<>(graph, step, source.worker, Set.of(source.reader),
                source.keySerde, source.valueSerde), materialized.storeName(), source.rows);
    }

    /// Reads a topic as a table of which every instance has all rows.
    public <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        Source<K, V> source = new Source<>(graph, topic, consumed, materialized, true);
        if (source.rows.isVersioned() && !graph.settings().hasFormerNames()) {
            throw new TopologyException("The global table of " + topic + " cannot be versioned, because its time is"
                    + " not synchronized with the streams that join it. Give it another store, or use table().");
        }
        source.rows.store().withLoggingDisabled();
        source.rows.lookups();
        source.read();
        return new GlobalTable<>(source.rows.store().name(), materialized.storeName());
    }

    /// Names and rows of a table that is read from a topic.
    private static final class Source<K, V> {
        private final Graph graph;
        private final String topic;
        private final Consumed<K, V> consumed;
        private final Serde<K> keySerde;
        private final Serde<V> valueSerde;
        private final SourceRows<K, V> rows;
        private final String reader;
        private final String worker;
        private final boolean isGlobal;

        private Source(
                Graph graph, String topic, Consumed<K, V> asked,
                Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized, boolean isGlobal) {
            Objects.requireNonNull(topic, "topic is null");
            Objects.requireNonNull(asked, "consumed is null");
            Objects.requireNonNull(materialized, "materialized is null");
            this.graph = graph;
            this.topic = topic;
            this.isGlobal = isGlobal;
            this.keySerde = first(asked.keySerde(), materialized.keySerde());
            this.valueSerde = first(asked.valueSerde(), materialized.valueSerde());
            this.consumed = asked.withKeySerde(keySerde).withValueSerde(valueSerde);
            String store = graph.names.store(materialized, topic + "-", materialized.loggingEnabled() && !isGlobal);
            this.reader = graph.names.suffixed(asked.name(), "-source", "KSTREAM-SOURCE-");
            this.worker = graph.names.processor(asked.name(), "KTABLE-SOURCE-");
            this.rows = new SourceRows<>(
                    DslStores.rows(store, materialized, keySerde, valueSerde),
                    materialized.storeName() != null);
        }

        private GraphStep read() {
            return graph.add(graph.root,
                    new TableSource(reader, worker, topic, consumed, rows, isGlobal).step());
        }
    }

    /// Adds a store that processors can be connected to.
    public void addStateStore(StoreBuilder<?> builder) {
        Objects.requireNonNull(builder, "builder is null");
        graph.add(graph.root, new GraphStep(
                builder.name(), (blueprint, _) -> blueprint.addStateStore(builder)));
    }

    /// Adds a store that every instance fills for itself from all partitions of a topic.
    public <KIn, VIn> void addGlobalStore(
            StoreBuilder<?> builder, String topic, Consumed<KIn, VIn> consumed,
            ProcessorSupplier<KIn, VIn, Void, Void> supplier) {
        Objects.requireNonNull(builder, "storeBuilder is null");
        Objects.requireNonNull(consumed, "consumed is null");
        Objects.requireNonNull(supplier, "stateUpdateSupplier is null");
        graph.checkSupplier(supplier);
        builder.withLoggingDisabled();
        String reader = graph.names.suffixed(consumed.name(), "-source", "KSTREAM-SOURCE-");
        String worker = graph.names.processor(consumed.name(), "KTABLE-SOURCE-");
        graph.add(graph.root, new GraphStep(worker, (blueprint, _) -> blueprint.addGlobalStore(builder,
                new TopologyNode.Source(reader, List.of(topic), null, StreamSource.reading(consumed)),
                new TopologyNode.Worker(worker, supplier, List.of(reader)))));
    }

    /// Adds the operators that were defined since the last call to the topology.
    ///
    /// @param properties with `topology.optimization`; null for none
    public void build(Properties properties) {
        graph.build( Optimization.of(properties));
    }
}
