package moldau.streams.engine.topology;

import java.util.List;
import java.util.regex.Pattern;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serializer;
import moldau.streams.AutoOffsetReset;
import moldau.streams.processor.ConnectedStoreProvider;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StreamPartitioner;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.TopicNameExtractor;

/// One node as it was added to a topology.
public sealed interface TopologyNode {
    String name();

    /// The nodes it gets records from, in the order given; none for sources.
    List<String> parents();

    /// Reads topics.
    ///
    /// @param topics as the program names them; empty if there is a pattern
    /// @param pattern null if topics are named
    record Source(String name, List<String> topics, Pattern pattern, Reading reading)
            implements TopologyNode {
        public Source {
            topics = List.copyOf(topics);
        }

        @Override
        public List<String> parents() {
            return List.of();
        }
    }

    /// How a source reads; null stands for the application's setting.
    record Reading(AutoOffsetReset reset, TimestampExtractor extractor,
            Deserializer<?> keyDeserializer, Deserializer<?> valueDeserializer) {
        public static final Reading DEFAULT = new Reading(null, null, null, null);
    }

    /// Processes records.
    ///
    /// @param supplier a [moldau.streams.processor.api.ProcessorSupplier] or a
    ///     [moldau.streams.processor.api.FixedKeyProcessorSupplier]
    record Worker(String name, ConnectedStoreProvider supplier, List<String> parents)
            implements TopologyNode {
        public Worker {
            parents = List.copyOf(parents);
        }
    }

    /// Writes to topics.
    ///
    /// @param topics a [FixedTopic], or chooses anew for each record
    record Sink(String name, TopicNameExtractor<?, ?> topics, Writing writing, List<String> parents)
            implements TopologyNode {
        public Sink {
            parents = List.copyOf(parents);
        }

        /// The topic as the program names it; null if it is chosen for each record.
        public String topic() {
            return topics instanceof FixedTopic(String topic) ? topic : null;
        }
    }

    /// How a sink writes; null stands for the application's setting, and the producer's way to
    /// choose a partition.
    record Writing(Serializer<?> keySerializer, Serializer<?> valueSerializer,
            StreamPartitioner<?, ?> partitioner) {
        public static final Writing DEFAULT = new Writing(null, null, null);
    }

    /// The same topic for all records.
    record FixedTopic(String topic) implements TopicNameExtractor<Object, Object> {
        @Override
        public String extract(Object key, Object value, RecordContext recordContext) {
            return topic;
        }
    }
}
