package moldau.cli.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The effect of a topology upgrade on the existing state stores and internal topics.
///
/// @param loses whether a store or topic is abandoned, or a store gets different input topics
record TopologyChange(boolean loses, List<String> lines) {
    /// Compares two topology descriptions.
    static TopologyChange between(TopologyText before, TopologyText after) {
        List<String> refilled = new ArrayList<>();
        SortedSet<String> kept = new TreeSet<>(before.stores());
        kept.retainAll(after.stores());
        for (String store : kept) {
            SortedSet<String> was = before.inputsOf(store);
            SortedSet<String> is = after.inputsOf(store);
            if (was.equals(is)) continue;
            refilled.add("other  store " + store + ": keeps its name, but now comes from " + String.join(", ", is)
                    + " instead of " + String.join(", ", was) + ", so old and new content would mix");
        }
        return of("<application.id>", before.stores(), before.between(), after, refilled);
    }

    /// Compares a deployed application with the description of its new topology.
    static TopologyChange between(RunningApplication before, TopologyText after) {
        return of(before.id(), before.stores(), before.between(), after, List.of());
    }

    private static TopologyChange of(String id, SortedSet<String> stores, SortedSet<String> between,
            TopologyText after, List<String> refilled) {
        List<String> lines = new ArrayList<>();
        for (String each : without(stores, after.stores())) {
            lines.add("lost   store " + each + ": its changelog topic " + id + "-" + each
                    + "-changelog is no longer read");
        }
        for (String each : without(between, after.between())) {
            lines.add("lost   topic " + id + "-" + each + ": its unread records are lost");
        }
        lines.addAll(refilled);
        boolean loses = !lines.isEmpty();
        for (String each : without(after.stores(), stores)) lines.add("new    store " + each + ": starts empty");
        for (String each : without(after.between(), between)) lines.add("new    topic " + id + "-" + each);
        if (loses) {
            lines.add("Generated names change when you add steps before them. To keep stores and topics, name them"
                    + " with Materialized.as, Grouped.as and StreamJoined.as.");
        } else {
            lines.add("Nothing is lost.");
        }
        return new TopologyChange(loses, lines);
    }

    private static SortedSet<String> without(SortedSet<String> all, SortedSet<String> those) {
        SortedSet<String> rest = new TreeSet<>(all);
        rest.removeAll(those);
        return rest;
    }
}
