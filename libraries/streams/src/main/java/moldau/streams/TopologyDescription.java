package moldau.streams;

import java.util.Set;
import java.util.regex.Pattern;
import moldau.streams.processor.TopicNameExtractor;

/// What a topology looks like. Its text is the one that people and their tools read.
public interface TopologyDescription {
    Set<Subtopology> subtopologies();

    Set<GlobalStore> globalStores();

    /// Nodes that work together, in tasks.
    interface Subtopology {
        int id();

        Set<Node> nodes();
    }

    /// A store that every instance has in full, and what fills it.
    interface GlobalStore {
        Source source();

        Processor processor();

        int id();
    }

    interface Node {
        String name();

        /// @return never null
        Set<Node> predecessors();

        /// @return never null
        Set<Node> successors();
    }

    interface Source extends Node {
        /// Null if topics are given by a pattern.
        Set<String> topicSet();

        /// Null if topics are named.
        Pattern topicPattern();
    }

    interface Processor extends Node {
        /// Names of the stores it uses.
        Set<String> stores();
    }

    interface Sink extends Node {
        /// Null if the topic is chosen for each record.
        String topic();

        /// Null if the topic is fixed.
        TopicNameExtractor<?, ?> topicNameExtractor();
    }
}
