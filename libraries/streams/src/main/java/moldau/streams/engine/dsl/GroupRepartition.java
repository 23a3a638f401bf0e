package moldau.streams.engine.dsl;

import java.util.List;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.FailOnInvalidTimestamp;

/// Sends updates of a grouped table through a topic, to the partition of their group.
///
/// @param topic name without the application's id
record GroupRepartition<K, V>(
        String sink, String source, String topic, Serde<K> keySerde, Serde<V> valueSerde)
        implements GraphStep.Part {

    GraphStep step() {
        return new GraphStep(source, this);
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        ChangeSerde<V> changes = new ChangeSerde<>(valueSerde);
        blueprint.repartitionTopic(topic, null);
        blueprint.add(new TopologyNode.Sink(sink, new TopologyNode.FixedTopic(topic),
                new TopologyNode.Writing(NullableSerdes.serializer(keySerde), changes.serializer(), null),
                parents));
        blueprint.add(new TopologyNode.Source(source, List.of(topic), null,
                new TopologyNode.Reading(null, new FailOnInvalidTimestamp(),
                        NullableSerdes.deserializer(keySerde), changes.deserializer())));
    }
}
