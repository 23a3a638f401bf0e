package moldau.client.admin;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/// The nodes of a streams group's topology.
public record StreamsGroupTopologyDescription(
        Collection<Subtopology> subtopologies, Collection<GlobalStore> globalStores) {
    /// Nodes that records pass between without a topic.
    public record Subtopology(String id, Collection<Node> nodes) {}

    /// What fills a store that every instance has whole.
    public record GlobalStore(Source source, Processor processor) {}

    /// A step, and its neighbours by name.
    public interface Node {
        String name();

        Set<String> successors();

        Set<String> predecessors();
    }

    public record Source(String name, Set<String> topics, Set<String> successors, Set<String> predecessors)
            implements Node {}

    public record Processor(String name, Set<String> stores, Set<String> successors, Set<String> predecessors)
            implements Node {}

    /// @param topic empty if each record chooses its own
    public record Sink(String name, Optional<String> topic, Set<String> successors, Set<String> predecessors)
            implements Node {}
}
