package moldau.streams.engine.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Nodes that are connected by edges or share a store, as groups in the order of their first node.
/// A group's index is the number of its sub-topology.
final class NodeGroups {
    private final Map<String, String> above = new HashMap<>();

    private NodeGroups() {}

    static List<List<TopologyNode>> of(TopologyDraft blueprint) {
        NodeGroups groups = new NodeGroups();
        for (TopologyNode node : blueprint.nodes().values()) {
            for (String parent : node.parents()) groups.unite(parent, node.name());
        }
        for (TopologyDraft.Shared store : blueprint.stores().values()) {
            String first = null;
            for (String user : store.users()) {
                if (first == null) first = user;
                groups.unite(first, user);
            }
        }
        Map<String, List<TopologyNode>> byRoot = new LinkedHashMap<>();
        for (TopologyNode node : blueprint.nodes().values()) {
            byRoot.computeIfAbsent(groups.root(node.name()), _ -> new ArrayList<>()).add(node);
        }
        return List.copyOf(byRoot.values());
    }

    private String root(String name) {
        String root = name;
        for (String next; (next = above.get(root)) != null; ) root = next;
        if (!root.equals(name)) above.put(name, root);
        return root;
    }

    private void unite(String one, String other) {
        String root = root(one);
        String otherRoot = root(other);
        if (!root.equals(otherRoot)) above.put(otherRoot, root);
    }
}
