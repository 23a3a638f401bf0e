package moldau.client.admin;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/// The nodes of a streams group's topology.
public record StreamsGroupTopologyDescription(
        Collection<Subtopology> subtopologies, Collection<GlobalStore> globalStores) {
    /// A group of nodes that are connected without a topic.
    public record Subtopology(String id, Collection<Node> nodes) {}

    /// The source and the processor of a global store.
    public record GlobalStore(Source source, Processor processor) {}

    /// A node of the topology, with the names of its neighbors.
    public interface Node {
        String name();

        Set<String> successors();

        Set<String> predecessors();
    }

    public record Source(String name, Set<String> topics, Set<String> successors, Set<String> predecessors)
            implements Node {}

    public record Processor(String name, Set<String> stores, Set<String> successors, Set<String> predecessors)
            implements Node {}

    /// A node that writes to a topic.
    ///
    /// @param topic empty if the topic is chosen for each record
    public record Sink(String name, Optional<String> topic, Set<String> successors, Set<String> predecessors)
            implements Node {}
}
