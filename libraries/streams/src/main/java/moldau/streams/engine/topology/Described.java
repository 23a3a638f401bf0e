package moldau.streams.engine.topology;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.streams.TopologyDescription;
import moldau.streams.processor.TopicNameExtractor;

/// The description of a topology. The texts are those that visualizers of Kafka Streams parse.
final class Described implements TopologyDescription {
    private final String name;
    private final Set<TopologyDescription.Subtopology> subtopologies;
    private final Set<TopologyDescription.GlobalStore> globalStores;

    /// @param name null if the topology has none
    Described(String name, List<Subtopology> subtopologies, List<GlobalStore> globalStores) {
        this.name = name;
        this.subtopologies = Collections.unmodifiableSet(new LinkedHashSet<>(subtopologies));
        this.globalStores = Collections.unmodifiableSet(new LinkedHashSet<>(globalStores));
    }

    @Override
    public Set<TopologyDescription.Subtopology> subtopologies() {
        return subtopologies;
    }

    @Override
    public Set<TopologyDescription.GlobalStore> globalStores() {
        return globalStores;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name == null ? "Topologies:\n " : "Topology: " + name + ":\n ");
        SortedMap<Integer, Object> byId = new TreeMap<>();
        for (TopologyDescription.Subtopology each : subtopologies) byId.put(each.id(), each);
        for (TopologyDescription.GlobalStore each : globalStores) byId.put(each.id(), each);
        for (Object each : byId.values()) text.append(each);
        return text.toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Described that && subtopologies.equals(that.subtopologies)
                && globalStores.equals(that.globalStores);
    }

    @Override
    public int hashCode() {
        return Objects.hash(subtopologies, globalStores);
    }

    record Subtopology(int id, Set<Node> sorted) implements TopologyDescription.Subtopology {
        @Override
        public Set<TopologyDescription.Node> nodes() {
            return Collections.unmodifiableSet(sorted);
        }

        @Override
        public String toString() {
            StringBuilder text = new StringBuilder("  Sub-topology: " + id + "\n");
            for (Node node : sorted) text.append("    ").append(node).append('\n');
            return text.append('\n').toString();
        }
    }

    record GlobalStore(int id, Node sourceNode, Node processorNode)
            implements TopologyDescription.GlobalStore {
        @Override
        public TopologyDescription.Source source() {
            return (TopologyDescription.Source) sourceNode;
        }

        @Override
        public TopologyDescription.Processor processor() {
            return (TopologyDescription.Processor) processorNode;
        }

        @Override
        public String toString() {
            return "  Sub-topology: " + id + " for global store (will not generate tasks)\n"
                    + "    " + sourceNode + "\n    " + processorNode + "\n";
        }
    }

    /// What all kinds of nodes have: a name, neighbours, and how many nodes are below.
    abstract static sealed class Node implements TopologyDescription.Node {
        static final Comparator<TopologyDescription.Node> ORDER = (one, other) -> {
            if (one.equals(other)) return 0;
            int bySize = Integer.compare(((Node) other).size, ((Node) one).size);
            return bySize != 0 ? bySize : one.name().compareTo(other.name());
        };

        private final String name;
        private final SortedSet<TopologyDescription.Node> predecessors = new TreeSet<>(ORDER);
        private final SortedSet<TopologyDescription.Node> successors = new TreeSet<>(ORDER);
        private int size = 1;

        Node(String name) {
            this.name = name;
        }

        int size() {
            return size;
        }

        void grow(int nodes) {
            size += nodes;
            for (TopologyDescription.Node each : predecessors) ((Node) each).grow(nodes);
        }

        void addPredecessor(Node node) {
            predecessors.add(node);
        }

        void addSuccessor(Node node) {
            successors.add(node);
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Set<TopologyDescription.Node> predecessors() {
            return Collections.unmodifiableSortedSet(predecessors);
        }

        @Override
        public Set<TopologyDescription.Node> successors() {
            return Collections.unmodifiableSortedSet(successors);
        }

        @Override
        public boolean equals(Object other) {
            return this == other || other != null && getClass() == other.getClass()
                    && name.equals(((Node) other).name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        static String names(Set<TopologyDescription.Node> nodes) {
            if (nodes.isEmpty()) return "none";
            return nodes.stream().map(TopologyDescription.Node::name)
                    .collect(Collectors.joining(", "));
        }
    }

    static final class Source extends Node implements TopologyDescription.Source {
        private final Set<String> topics;
        private final Pattern pattern;

        Source(String name, Set<String> topics, Pattern pattern) {
            super(name);
            this.topics = topics;
            this.pattern = pattern;
        }

        @Override
        public Set<String> topicSet() {
            return topics;
        }

        @Override
        public Pattern topicPattern() {
            return pattern;
        }

        @Override
        public String toString() {
            return "Source: " + name() + " (topics: " + (topics == null ? pattern : topics)
                    + ")\n      --> " + names(successors());
        }
    }

    static final class Processor extends Node implements TopologyDescription.Processor {
        private final Set<String> stores;

        Processor(String name, Set<String> stores) {
            super(name);
            this.stores = stores;
        }

        @Override
        public Set<String> stores() {
            return Collections.unmodifiableSet(stores);
        }

        @Override
        public String toString() {
            return "Processor: " + name() + " (stores: " + stores + ")\n      --> "
                    + names(successors()) + "\n      <-- " + names(predecessors());
        }
    }

    static final class Sink extends Node implements TopologyDescription.Sink {
        private final String topic;
        private final TopicNameExtractor<?, ?> extractor;

        Sink(String name, String topic, TopicNameExtractor<?, ?> extractor) {
            super(name);
            this.topic = topic;
            this.extractor = extractor;
        }

        @Override
        public String topic() {
            return topic;
        }

        @Override
        public TopicNameExtractor<?, ?> topicNameExtractor() {
            return extractor;
        }

        @Override
        public String toString() {
            String target = topic == null ? "extractor class: " + extractor : "topic: " + topic;
            return "Sink: " + name() + " (" + target + ")\n      <-- " + names(predecessors());
        }
    }
}
