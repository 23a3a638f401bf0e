package moldau.streams;

import java.util.Set;
import java.util.regex.Pattern;
import moldau.streams.processor.TopicNameExtractor;

/// The structure of a topology. `toString` returns the text that people and tools read.
public interface TopologyDescription {
    Set<Subtopology> subtopologies();

    Set<GlobalStore> globalStores();

    /// A group of connected nodes, which runs as one task for each partition.
    interface Subtopology {
        int id();

        Set<Node> nodes();
    }

    /// A store that every instance holds completely, with its source and processor.
    interface GlobalStore {
        Source source();

        Processor processor();

        int id();
    }

    interface Node {
        String name();

        /// Returns the neighboring nodes. The result is never null.
        Set<Node> predecessors();

        /// Returns the neighboring nodes. The result is never null.
        Set<Node> successors();
    }

    interface Source extends Node {
        /// Returns the topics, or null if the source has a pattern.
        Set<String> topicSet();

        /// Returns the pattern, or null if the source names its topics.
        Pattern topicPattern();
    }

    interface Processor extends Node {
        /// Returns the names of the processor's stores.
        Set<String> stores();
    }

    interface Sink extends Node {
        /// Returns the topic, or null if it is chosen for each record.
        String topic();

        /// Returns the extractor, or null if the topic is fixed.
        TopicNameExtractor<?, ?> topicNameExtractor();
    }
}
