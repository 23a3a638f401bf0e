package moldau.streams;

import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.dsl.DslBuilder;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.GlobalKTable;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.StoreBuilder;

/// Builds a [Topology] from streams and tables.
///
/// ```java
/// StreamsBuilder builder = new StreamsBuilder();
/// builder.<String, String>stream("lines")
///         .flatMapValues(line -> List.of(line.split(" ")))
///         .groupBy((key, word) -> word)
///         .count()
///         .toStream()
///         .to("words", Produced.with(Serdes.String(), Serdes.Long()));
/// Topology topology = builder.build();
/// ```
public class StreamsBuilder {
    private final Topology topology;
    private final DslBuilder program;

    public StreamsBuilder() {
        this.topology = new Topology();
        this.program = new DslBuilder(topology.draft(), Topology::checkNew);
    }

    /// Creates a builder.
    ///
    /// @param topologyConfigs the settings that apply while the topology is built
    @SuppressWarnings("this-escape")
    public StreamsBuilder(TopologyConfig topologyConfigs) {
        this.topology = newTopology(topologyConfigs);
        this.program = new DslBuilder(topology.draft(), Topology::checkNew);
    }

    /// Creates the empty topology. The constructor calls this, and a subclass can return its own type.
    protected Topology newTopology(TopologyConfig topologyConfigs) {
        return new Topology(topologyConfigs);
    }

    /// Reads a topic as a stream.
    public synchronized <K, V> KStream<K, V> stream(String topic) {
        return stream(List.of(topic));
    }

    public synchronized <K, V> KStream<K, V> stream(String topic, Consumed<K, V> consumed) {
        return stream(List.of(topic), consumed);
    }

    /// Reads several topics as one stream. Records of different topics have no defined order.
    public synchronized <K, V> KStream<K, V> stream(Collection<String> topics) {
        return stream(topics, Consumed.with(null, null));
    }

    public synchronized <K, V> KStream<K, V> stream(
            Collection<String> topics, Consumed<K, V> consumed) {
        return program.stream(topics, consumed);
    }

    /// Reads all topics whose names match as one stream, including topics that are created later.
    public synchronized <K, V> KStream<K, V> stream(Pattern topicPattern) {
        return stream(topicPattern, Consumed.with(null, null));
    }

    public synchronized <K, V> KStream<K, V> stream(
            Pattern topicPattern, Consumed<K, V> consumed) {
        return program.stream(topicPattern, consumed);
    }

    /// Reads a topic as a table, which has the latest value of each key. A null value deletes its key.
    public synchronized <K, V> KTable<K, V> table(
            String topic, Consumed<K, V> consumed,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return program.table(topic, consumed, materialized);
    }

    public synchronized <K, V> KTable<K, V> table(String topic) {
        return table(topic, Consumed.with(null, null), Materialized.with(null, null));
    }

    public synchronized <K, V> KTable<K, V> table(String topic, Consumed<K, V> consumed) {
        return table(topic, consumed, Materialized.with(null, null));
    }

    public synchronized <K, V> KTable<K, V> table(
            String topic, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return table(topic, Consumed.with(null, null), materialized);
    }

    /// Reads a topic as a table of which every instance holds all rows.
    public synchronized <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed) {
        return globalTable(topic, consumed, Materialized.with(null, null));
    }

    public synchronized <K, V> GlobalKTable<K, V> globalTable(String topic) {
        return globalTable(topic, Consumed.with(null, null), Materialized.with(null, null));
    }

    public synchronized <K, V> GlobalKTable<K, V> globalTable(
            String topic, Consumed<K, V> consumed,
            Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return program.globalTable(topic, consumed, materialized);
    }

    public synchronized <K, V> GlobalKTable<K, V> globalTable(
            String topic, Materialized<K, V, KeyValueStore<Bytes, byte[]>> materialized) {
        return globalTable(topic, Consumed.with(null, null), materialized);
    }

    /// Adds a store, which processors access by its name.
    public synchronized StreamsBuilder addStateStore(StoreBuilder<?> builder) {
        program.addStateStore(builder);
        return this;
    }

    /// Adds a store that every instance fills from the whole topic. The processor must store the records unchanged.
    public synchronized <KIn, VIn> StreamsBuilder addGlobalStore(
            StoreBuilder<?> storeBuilder, String topic, Consumed<KIn, VIn> consumed,
            ProcessorSupplier<KIn, VIn, Void, Void> stateUpdateSupplier) {
        program.addGlobalStore(storeBuilder, topic, consumed, stateUpdateSupplier);
        return this;
    }

    /// Returns the topology that has been defined.
    public synchronized Topology build() {
        return build(null);
    }

    /// Returns the topology, optimized as `topology.optimization` in the properties says.
    public synchronized Topology build(Properties props) {
        program.build(props);
        return topology;
    }
}
