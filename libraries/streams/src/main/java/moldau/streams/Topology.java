package moldau.streams;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.topology.BuildSettings;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.TopicNameExtractor;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.state.StoreBuilder;

/// A graph of sources, processors and sinks. You can assemble it node by node, or let `StreamsBuilder` build it from
/// the DSL.
///
/// ```java
/// Topology topology = new Topology()
///         .addSource("orders", "orders")
///         .addProcessor("total", Total::new, "orders")
///         .addSink("totals", "totals", "total");
/// ```
public class Topology {
    /// The older form of [moldau.streams.AutoOffsetReset], which has fewer strategies.
    @Deprecated
    public enum AutoOffsetReset {
        EARLIEST,
        LATEST;

        /// Converts a strategy to the newer form. Null stays null.
        public static moldau.streams.AutoOffsetReset newer(AutoOffsetReset older) {
            if (older == null) return null;
            return older == EARLIEST ? moldau.streams.AutoOffsetReset.earliest()
                    : moldau.streams.AutoOffsetReset.latest();
        }
    }

    private final TopologyDraft draft;

    public Topology() {
        this(new TopologyDraft(BuildSettings.none()));
    }

    /// Creates an empty topology.
    ///
    /// @param topologyConfigs the settings that apply while the topology is built
    public Topology(TopologyConfig topologyConfigs) {
        this(new TopologyDraft(BuildSettings.of(Objects.requireNonNull(topologyConfigs,
                "topologyConfigs is null"))));
    }

    private Topology(TopologyDraft draft) {
        this.draft = draft;
    }

    /// Returns the internal form of the topology, which the library runs.
    TopologyDraft draft() {
        return draft;
    }

    /// Adds a source that reads topics with the application's default serdes.
    public Topology addSource(String name, String... topics) {
        return source(name, TopologyNode.Reading.DEFAULT, topics);
    }

    public Topology addSource(String name, Pattern topicPattern) {
        return source(name, TopologyNode.Reading.DEFAULT, topicPattern);
    }

    public Topology addSource(moldau.streams.AutoOffsetReset offsetReset, String name, String... topics) {
        return source(name, new TopologyNode.Reading(offsetReset, null, null, null), topics);
    }

    public Topology addSource(moldau.streams.AutoOffsetReset offsetReset, String name, Pattern topicPattern) {
        return source(name, new TopologyNode.Reading(offsetReset, null, null, null), topicPattern);
    }

    public Topology addSource(
            TimestampExtractor timestampExtractor, String name, String... topics) {
        return source(name, new TopologyNode.Reading(null, timestampExtractor, null, null), topics);
    }

    public Topology addSource(
            TimestampExtractor timestampExtractor, String name, Pattern topicPattern) {
        return source(name, new TopologyNode.Reading(null, timestampExtractor, null, null), topicPattern);
    }

    public Topology addSource(moldau.streams.AutoOffsetReset offsetReset, TimestampExtractor timestampExtractor,
            String name, String... topics) {
        return source(name, new TopologyNode.Reading(offsetReset, timestampExtractor, null, null), topics);
    }

    public Topology addSource(moldau.streams.AutoOffsetReset offsetReset, TimestampExtractor timestampExtractor,
            String name, Pattern topicPattern) {
        return source(
                name, new TopologyNode.Reading(offsetReset, timestampExtractor, null, null), topicPattern);
    }

    public <K, V> Topology addSource(String name, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, String... topics) {
        return source(
                name, new TopologyNode.Reading(null, null, keyDeserializer, valueDeserializer), topics);
    }

    public <K, V> Topology addSource(String name, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, Pattern topicPattern) {
        return source(name, new TopologyNode.Reading(null, null, keyDeserializer, valueDeserializer),
                topicPattern);
    }

    public <K, V> Topology addSource(moldau.streams.AutoOffsetReset offsetReset, String name,
            Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer, String... topics) {
        return source(name,
                new TopologyNode.Reading(offsetReset, null, keyDeserializer, valueDeserializer), topics);
    }

    public <K, V> Topology addSource(moldau.streams.AutoOffsetReset offsetReset, String name,
            Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer,
            Pattern topicPattern) {
        return source(name,
                new TopologyNode.Reading(offsetReset, null, keyDeserializer, valueDeserializer),
                topicPattern);
    }

    public <K, V> Topology addSource(moldau.streams.AutoOffsetReset offsetReset, String name,
            TimestampExtractor timestampExtractor, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, String... topics) {
        return source(name, new TopologyNode.Reading(
                offsetReset, timestampExtractor, keyDeserializer, valueDeserializer), topics);
    }

    public <K, V> Topology addSource(moldau.streams.AutoOffsetReset offsetReset, String name,
            TimestampExtractor timestampExtractor, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, Pattern topicPattern) {
        return source(name, new TopologyNode.Reading(offsetReset, timestampExtractor, keyDeserializer,
                valueDeserializer), topicPattern);
    }

    @Deprecated
    public Topology addSource(AutoOffsetReset offsetReset, String name, String... topics) {
        return addSource(AutoOffsetReset.newer(offsetReset), name, topics);
    }

    @Deprecated
    public Topology addSource(AutoOffsetReset offsetReset, String name, Pattern topicPattern) {
        return addSource(AutoOffsetReset.newer(offsetReset), name, topicPattern);
    }

    @Deprecated
    public Topology addSource(AutoOffsetReset offsetReset, TimestampExtractor timestampExtractor, String name,
            String... topics) {
        return addSource(AutoOffsetReset.newer(offsetReset), timestampExtractor, name, topics);
    }

    @Deprecated
    public Topology addSource(AutoOffsetReset offsetReset, TimestampExtractor timestampExtractor, String name,
            Pattern topicPattern) {
        return addSource(AutoOffsetReset.newer(offsetReset), timestampExtractor, name, topicPattern);
    }

    @Deprecated
    public <K, V> Topology addSource(AutoOffsetReset offsetReset, String name, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, String... topics) {
        return addSource(AutoOffsetReset.newer(offsetReset), name, keyDeserializer, valueDeserializer, topics);
    }

    @Deprecated
    public <K, V> Topology addSource(AutoOffsetReset offsetReset, String name, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, Pattern topicPattern) {
        return addSource(AutoOffsetReset.newer(offsetReset), name, keyDeserializer, valueDeserializer, topicPattern);
    }

    @Deprecated
    public <K, V> Topology addSource(AutoOffsetReset offsetReset, String name, TimestampExtractor timestampExtractor,
            Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer, String... topics) {
        return addSource(AutoOffsetReset.newer(offsetReset), name, timestampExtractor, keyDeserializer,
                valueDeserializer, topics);
    }

    @Deprecated
    public <K, V> Topology addSource(AutoOffsetReset offsetReset, String name, TimestampExtractor timestampExtractor,
            Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer, Pattern topicPattern) {
        return addSource(AutoOffsetReset.newer(offsetReset), name, timestampExtractor, keyDeserializer,
                valueDeserializer, topicPattern);
    }

    private Topology source(String name, TopologyNode.Reading reading, String... topics) {
        draft.add(new TopologyNode.Source(name, List.of(topics), null, reading));
        return this;
    }

    private Topology source(String name, TopologyNode.Reading reading, Pattern pattern) {
        Objects.requireNonNull(pattern, "topicPattern is null");
        draft.add(new TopologyNode.Source(name, List.of(), pattern, reading));
        return this;
    }

    /// Adds a sink that writes its parents' records with the application's default serdes.
    public Topology addSink(String name, String topic, String... parentNames) {
        return sink(name, fixed(topic), TopologyNode.Writing.DEFAULT, parentNames);
    }

    public <K, V> Topology addSink(String name, String topic,
            StreamPartitioner<? super K, ? super V> partitioner, String... parentNames) {
        return sink(name, fixed(topic), new TopologyNode.Writing(null, null, partitioner), parentNames);
    }

    public <K, V> Topology addSink(String name, String topic, Serializer<K> keySerializer,
            Serializer<V> valueSerializer, String... parentNames) {
        return sink(name, fixed(topic), new TopologyNode.Writing(keySerializer, valueSerializer, null),
                parentNames);
    }

    public <K, V> Topology addSink(String name, String topic, Serializer<K> keySerializer,
            Serializer<V> valueSerializer, StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(name, fixed(topic),
                new TopologyNode.Writing(keySerializer, valueSerializer, partitioner), parentNames);
    }

    public <K, V> Topology addSink(String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor, String... parentNames) {
        return sink(name, topicExtractor, TopologyNode.Writing.DEFAULT, parentNames);
    }

    public <K, V> Topology addSink(String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor,
            StreamPartitioner<? super K, ? super V> partitioner, String... parentNames) {
        return sink(name, topicExtractor, new TopologyNode.Writing(null, null, partitioner), parentNames);
    }

    public <K, V> Topology addSink(String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor, Serializer<K> keySerializer,
            Serializer<V> valueSerializer, String... parentNames) {
        return sink(name, topicExtractor, new TopologyNode.Writing(keySerializer, valueSerializer, null),
                parentNames);
    }

    public <K, V> Topology addSink(String name,
            TopicNameExtractor<? super K, ? super V> topicExtractor, Serializer<K> keySerializer,
            Serializer<V> valueSerializer, StreamPartitioner<? super K, ? super V> partitioner,
            String... parentNames) {
        return sink(name, topicExtractor,
                new TopologyNode.Writing(keySerializer, valueSerializer, partitioner), parentNames);
    }

    private static TopologyNode.FixedTopic fixed(String topic) {
        return new TopologyNode.FixedTopic(Objects.requireNonNull(topic, "topic is null"));
    }

    private Topology sink(String name, TopicNameExtractor<?, ?> topics, TopologyNode.Writing writing,
            String... parentNames) {
        Objects.requireNonNull(topics, "topicExtractor is null");
        draft.add(new TopologyNode.Sink(name, topics, writing, List.of(parentNames)));
        return this;
    }

    /// Adds a processor for its parents' records, together with the stores that its supplier declares.
    public <KIn, VIn, KOut, VOut> Topology addProcessor(String name,
            ProcessorSupplier<KIn, VIn, KOut, VOut> processorSupplier, String... parentNames) {
        Objects.requireNonNull(processorSupplier, "processor supplier is null");
        checkNew(processorSupplier);
        draft.add(new TopologyNode.Worker(name, processorSupplier, List.of(parentNames)));
        return this;
    }

    /// Tasks run side by side, so that they cannot share a processor.
    static void checkNew(Supplier<?> supplier) {
        if (supplier.get() == supplier.get()) {
            throw new IllegalArgumentException(supplier.getClass().getName() + " returns the same processor each time,"
                    + " but every task needs its own. Let get() create a new one, as MyProcessor::new does.");
        }
    }

    /// Adds a store, and connects it to these processors.
    public <S extends StateStore> Topology addStateStore(
            StoreBuilder<S> storeBuilder, String... processorNames) {
        draft.addStateStore(storeBuilder, processorNames);
        return this;
    }

    /// Adds a store that is filled from a topic, which also serves as its changelog. Only the given processor writes to
    /// it. The store has one partition for each partition of the topic.
    public <K, V, S extends StateStore> Topology addReadOnlyStateStore(
            StoreBuilder<S> storeBuilder, String sourceName, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, String topic, String processorName,
            ProcessorSupplier<K, V, Void, Void> processorSupplier) {
        return addReadOnlyStateStore(storeBuilder, sourceName, null, keyDeserializer,
                valueDeserializer, topic, processorName, processorSupplier);
    }

    public <K, V, S extends StateStore> Topology addReadOnlyStateStore(
            StoreBuilder<S> storeBuilder, String sourceName, TimestampExtractor timestampExtractor,
            Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer, String topic,
            String processorName, ProcessorSupplier<K, V, Void, Void> processorSupplier) {
        storeBuilder.withLoggingDisabled();
        checkNew(processorSupplier);
        source(sourceName, new TopologyNode.Reading(moldau.streams.AutoOffsetReset.earliest(), timestampExtractor,
                keyDeserializer, valueDeserializer), topic);
        draft.add(new TopologyNode.Worker(processorName, processorSupplier, List.of(sourceName)));
        draft.addStateStore(storeBuilder, processorName);
        draft.sourceTopicAsChangelog(storeBuilder.name(), topic);
        return this;
    }

    /// Adds a store that every instance fills from all partitions of a topic.
    public <K, V, S extends StateStore> Topology addGlobalStore(
            StoreBuilder<S> storeBuilder, String sourceName, Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer, String topic, String processorName,
            ProcessorSupplier<K, V, Void, Void> stateUpdateSupplier) {
        return addGlobalStore(storeBuilder, sourceName, null, keyDeserializer, valueDeserializer,
                topic, processorName, stateUpdateSupplier);
    }

    public <K, V, S extends StateStore> Topology addGlobalStore(
            StoreBuilder<S> storeBuilder, String sourceName, TimestampExtractor timestampExtractor,
            Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer, String topic,
            String processorName, ProcessorSupplier<K, V, Void, Void> stateUpdateSupplier) {
        checkNew(stateUpdateSupplier);
        storeBuilder.withLoggingDisabled();
        draft.addGlobalStore(storeBuilder,
                new TopologyNode.Source(sourceName, List.of(topic), null, new TopologyNode.Reading(
                        null, timestampExtractor, keyDeserializer, valueDeserializer)),
                new TopologyNode.Worker(processorName, stateUpdateSupplier, List.of(sourceName)));
        return this;
    }

    /// Connects a processor to stores that were added earlier.
    public Topology connectProcessorAndStateStores(
            String processorName, String... stateStoreNames) {
        draft.connect(processorName, stateStoreNames);
        return this;
    }

    /// Describes the topology. Visualizers for Kafka Streams can read the description's text.
    public TopologyDescription describe() {
        return draft.describe();
    }
}
