package moldau.streams.engine.dsl;

import java.util.List;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.FailOnInvalidTimestamp;
import moldau.streams.processor.StreamPartitioner;

/// Passes records through an internal repartition topic, so that equal keys reach the same partition. It consists of a
/// filter, a sink and a source.
final class Repartition implements GraphStep.Part {
    private static final String SUFFIX = "-repartition";

    private final String topic;
    private final String sink;
    private final String filter;
    private final String source;
    private final Serde<?> keySerde;
    private final Serde<?> valueSerde;
    private Integer partitions;
    private StreamPartitioner<?, ?> partitioner;
    private boolean mergeable = true;
    private boolean keepsNullKeys;

    private Repartition(
            Names names, String prefix, Serde<?> keySerde, Serde<?> valueSerde) {
        this.topic = prefix.endsWith(SUFFIX) ? prefix : prefix + SUFFIX;
        String generatedSink = names.processor("KSTREAM-SINK-");
        String generatedFilter = names.processor("KSTREAM-FILTER-");
        String generatedSource = names.processor("KSTREAM-SOURCE-");
        boolean generated = prefix.matches("KSTREAM.*-[0-9]{10}");
        this.sink = generated ? generatedSink : topic + "-sink";
        this.filter = generated ? generatedFilter : topic + "-filter";
        this.source = generated ? generatedSource : topic + "-source";
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    /// Creates the repartition that an operator requires. It always consumes three indexes of the name generator.
    ///
    /// @param prefix of the topic's name
    static Repartition of(Names names, String prefix, Serde<?> keySerde, Serde<?> valueSerde) {
        return new Repartition(names, prefix, keySerde, valueSerde);
    }

    /// Records the topic's name as generated, unless `isNamed` is true.
    Repartition named(Names names, boolean isNamed) {
        if (!isNamed) names.generatedTopic(topic);
        return this;
    }

    /// Marks this as an explicit `repartition()` call, which is never optimized away.
    Repartition asked(Integer partitions, StreamPartitioner<?, ?> partitioner) {
        this.partitions = partitions;
        this.partitioner = partitioner;
        this.mergeable = false;
        return this;
    }

    GraphStep step() {
        return new GraphStep(source, this);
    }

    /// Returns the topic's name without the application id.
    String topic() {
        return topic;
    }

    Serde<?> keySerde() {
        return keySerde;
    }

    Serde<?> valueSerde() {
        return valueSerde;
    }

    boolean mergeable() {
        return mergeable;
    }

    /// Lets records with null keys pass, because a downstream left or outer join emits results for them.
    void keepNullKeys() {
        keepsNullKeys = true;
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        blueprint.repartitionTopic(topic, partitions);
        boolean all = keepsNullKeys;
        blueprint.add(new TopologyNode.Worker(
                filter, Stateless.filter((key, _) -> all || key != null), parents));
        blueprint.add(new TopologyNode.Sink(sink, new TopologyNode.FixedTopic(topic),
                new TopologyNode.Writing(NullableSerdes.serializer(keySerde), NullableSerdes.serializer(valueSerde),
                        partitioner),
                List.of(filter)));
        blueprint.add(new TopologyNode.Source(source, List.of(topic), null,
                new TopologyNode.Reading(null, new FailOnInvalidTimestamp(),
                        NullableSerdes.deserializer(keySerde), NullableSerdes.deserializer(valueSerde))));
    }
}
