package moldau.streams.engine.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.streams.TopologyDescription;

/// Writes a [TopologyDraft] down as people and their tools know it: larger subtrees first.
final class Describer {
    private final TopologyDraft blueprint;

    Describer(TopologyDraft blueprint) {
        this.blueprint = blueprint;
    }

    TopologyDescription describe() {
        Map<String, TopologyDraft.GlobalStore> globals = new HashMap<>();
        for (TopologyDraft.GlobalStore store : blueprint.globalStores().values()) {
            globals.put(store.source().name(), store);
        }
        List<Described.Subtopology> subtopologies = new ArrayList<>();
        List<Described.GlobalStore> globalStores = new ArrayList<>();
        List<List<TopologyNode>> groups = NodeGroups.of(blueprint);
        for (int id = 0; id < groups.size(); id++) {
            Set<Described.Node> nodes = describe(groups.get(id));
            TopologyDraft.GlobalStore global = globals.get(groups.get(id).getFirst().name());
            if (global == null) {
                subtopologies.add(new Described.Subtopology(id, nodes));
            } else {
                globalStores.add(new Described.GlobalStore(id, named(nodes, global.source().name()),
                        named(nodes, global.worker().name())));
            }
        }
        return new Described(blueprint.settings().topologyName(), subtopologies, globalStores);
    }

    private static Described.Node named(Set<Described.Node> nodes, String name) {
        for (Described.Node node : nodes) {
            if (node.name().equals(name)) return node;
        }
        throw new AssertionError(name);
    }

    /// The order in which nodes are linked shows in the text, since neighbours are sorted by the
    /// size their subtrees have at that moment. A hash map's order is what Kafka has.
    private Set<Described.Node> describe(List<TopologyNode> group) {
        Map<String, Described.Node> byName = new HashMap<>();
        for (TopologyNode node : group) byName.put(node.name(), describe(node));
        for (Described.Node node : byName.values()) {
            for (String parent : blueprint.nodes().get(node.name()).parents()) {
                Described.Node above = byName.get(parent);
                node.addPredecessor(above);
                above.addSuccessor(node);
                above.grow(node.size());
            }
        }
        Set<Described.Node> sorted = new TreeSet<>(Described.Node.ORDER);
        sorted.addAll(byName.values());
        return sorted;
    }

    private Described.Node describe(TopologyNode node) {
        return switch (node) {
            case TopologyNode.Source source -> new Described.Source(source.name(),
                    source.pattern() == null ? new HashSet<>(source.topics()) : null,
                    source.pattern());
            case TopologyNode.Worker worker -> new Described.Processor(
                    worker.name(), new HashSet<>(blueprint.storesOf(worker.name())));
            case TopologyNode.Sink sink -> new Described.Sink(
                    sink.name(), sink.topic(), sink.topic() == null ? sink.topics() : null);
        };
    }
}
