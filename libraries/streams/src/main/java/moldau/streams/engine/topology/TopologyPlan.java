package moldau.streams.engine.topology;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.streams.AutoOffsetReset;
import moldau.streams.state.StoreBuilder;

/// A topology of one application, on the topics of one cluster.
///
/// @param subTopologies those that make tasks, by number
/// @param globalTables stores that every instance has in full
public record TopologyPlan(
        String applicationId, List<SubTopology> subTopologies, List<GlobalTable> globalTables) {

    /// @param id the number it takes among the sub-topologies
    /// @param topic that fills the store
    public record GlobalTable(int id, String topic, TopologyDraft.GlobalStore parts) {}

    /// The sub-topology with that number.
    public SubTopology subTopology(int id) {
        for (SubTopology each : subTopologies) {
            if (each.id() == id) return each;
        }
        throw new IllegalArgumentException("There is no sub-topology " + id);
    }

    /// The reset policies that inputs have apart from `auto.offset.reset`, also those of patterns that match nothing.
    public Set<AutoOffsetReset> resetPolicies() {
        Set<AutoOffsetReset> policies = new HashSet<>();
        for (SubTopology sub : subTopologies) {
            for (String topic : sub.sourceTopics()) policies.add(sub.resetPolicy(topic));
            for (TopologyNode node : sub.nodes()) {
                if (node instanceof TopologyNode.Source source) policies.add(source.reading().reset());
            }
        }
        policies.remove(null);
        return policies;
    }

    /// The number that stands for [#globals], which is none of the sub-topologies.
    public static final int GLOBALS = -1;

    /// The nodes that fill the stores every instance has in full, to be run by one task of its own
    /// for all partitions.
    public SubTopology globals() {
        List<TopologyNode> nodes = new ArrayList<>();
        Map<String, TopologyNode.Source> sources = new LinkedHashMap<>();
        Map<String, StoreBuilder<?>> stores = new LinkedHashMap<>();
        Map<String, Set<String>> users = new LinkedHashMap<>();
        for (GlobalTable table : globalTables) {
            TopologyDraft.GlobalStore parts = table.parts();
            nodes.add(parts.source());
            nodes.add(parts.worker());
            sources.put(table.topic(), parts.source());
            stores.put(parts.store().name(), parts.store());
            users.put(parts.store().name(), Set.of(parts.worker().name()));
        }
        return new SubTopology(GLOBALS, nodes, sources, Map.of(), stores, users, Map.of(),
                Map.of(), List.of());
    }

    /// All sub-topologies as one, for tests that run everything in one task.
    public SubTopology united() {
        SubTopology all = new SubTopology(0, new ArrayList<>(), new LinkedHashMap<>(),
                new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>(),
                new LinkedHashMap<>(), new LinkedHashMap<>(), new ArrayList<>());
        for (SubTopology each : subTopologies) {
            all.nodes().addAll(each.nodes());
            all.sources().putAll(each.sources());
            all.sinks().putAll(each.sinks());
            all.stores().putAll(each.stores());
            all.users().putAll(each.users());
            all.changelogs().putAll(each.changelogs());
            all.repartitionTopics().putAll(each.repartitionTopics());
            all.copartitions().addAll(each.copartitions());
        }
        return all;
    }

    /// The topics a store's content comes from, however many processors there are between; empty if
    /// there is no such store.
    public Set<String> sourceTopicsOf(String store) {
        for (GlobalTable table : globalTables) {
            if (table.parts().store().name().equals(store)) return Set.of(table.topic());
        }
        for (SubTopology each : subTopologies) {
            if (each.stores().containsKey(store)) return each.sourceTopicsOf(store);
        }
        return Set.of();
    }
}
