package moldau.streams.engine.topology;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.streams.AutoOffsetReset;
import moldau.streams.engine.store.Changelog;
import moldau.streams.state.StoreBuilder;

/// Nodes that work together. One task does their work for each partition number.
///
/// @param nodes in the order in which they were added
/// @param sources the source that reads a topic, by the topic's name in the cluster
/// @param sinks topics in the cluster by the sinks that always write to them
/// @param stores by name
/// @param users names of the processors that use a store
/// @param changelogs topics that stores are written to or restored from, by store
/// @param repartitionTopics topics among the sources that the library makes
/// @param copartitions topics that must have equal numbers of partitions
public record SubTopology(int id, List<TopologyNode> nodes, Map<String, TopologyNode.Source> sources,
        Map<String, String> sinks, Map<String, StoreBuilder<?>> stores,
        Map<String, Set<String>> users, Map<String, ChangelogTopic> changelogs,
        Map<String, RepartitionTopic> repartitionTopics, List<Set<String>> copartitions) {

    /// A topic that restores a store.
    ///
    /// @param name in the cluster
    /// @param isSource the topic is an input anyway: it is neither made nor written to
    /// @param kind what the store needs of it
    /// @param given settings that the program gave for it; they stand above the store's
    public record ChangelogTopic(
            String name, boolean isSource, Changelog kind, Map<String, String> given) {}

    /// A topic between sub-topologies.
    ///
    /// @param name in the cluster
    /// @param partitions empty: as many as its writers read
    public record RepartitionTopic(String name, Optional<Integer> partitions) {
        /// Records go when all have read them, not by age.
        public Map<String, String> settings() {
            return Map.of("cleanup.policy", "delete", "retention.ms", "-1",
                    "segment.bytes", "52428800", "message.timestamp.type", "CreateTime");
        }
    }

    public Set<String> sourceTopics() {
        return sources.keySet();
    }

    /// Where an input is read without a valid offset; null if `auto.offset.reset` says it, or the topic is no input.
    public AutoOffsetReset resetPolicy(String topic) {
        if (!sources.containsKey(topic)) return null;
        // What waits between sub-topologies has been read from an input already, so none of it may be skipped.
        return repartitionTopics.containsKey(topic) ? AutoOffsetReset.earliest() : sources.get(topic).reading().reset();
    }

    /// The topic a sink always writes to, by its name in the cluster; null if it chooses.
    public String clusterTopic(TopologyNode.Sink sink) {
        return sinks.get(sink.name());
    }

    /// Topics that are always written to, by their names in the cluster.
    public Set<String> sinkTopics() {
        return Set.copyOf(sinks.values());
    }

    /// The stores that a processor uses.
    public Set<String> storesOf(String processor) {
        Set<String> used = new HashSet<>();
        users.forEach((store, processors) -> {
            if (processors.contains(processor)) used.add(store);
        });
        return used;
    }

    /// The topics that the content of a store comes from.
    public Set<String> sourceTopicsOf(String store) {
        Map<String, TopologyNode> byName = new HashMap<>();
        for (TopologyNode node : nodes) byName.put(node.name(), node);
        Set<String> seen = new HashSet<>();
        Deque<String> waiting = new ArrayDeque<>(users.get(store));
        while (!waiting.isEmpty()) {
            String name = waiting.remove();
            if (seen.add(name)) waiting.addAll(byName.get(name).parents());
        }
        Set<String> topics = new LinkedHashSet<>();
        sources.forEach((topic, source) -> {
            if (seen.contains(source.name())) topics.add(topic);
        });
        return topics;
    }
}
