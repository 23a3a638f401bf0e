package moldau.streams.engine.group;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Which stores each sub-topology of an instance has, so that the leader can tell two versions of a topology apart.
///
/// @param marks the number of each sub-topology, and `<number>_<hash of the name>` for each of its stores. Every
///     member sends them, so they are short. Empty if the instance does not say
public record StoreNames(Set<String> marks) {
    public static final StoreNames UNTOLD = new StoreNames(Set.of());

    public static StoreNames of(Map<Integer, ? extends Collection<String>> bySubTopology) {
        Set<String> marks = new TreeSet<>();
        bySubTopology.forEach((id, names) -> {
            marks.add(id.toString());
            for (String each : names) marks.add(id + "_" + Integer.toHexString(each.hashCode()));
        });
        return new StoreNames(marks);
    }

    static StoreNames parse(String text) {
        return text.isEmpty() ? UNTOLD : new StoreNames(new TreeSet<>(List.of(text.split(","))));
    }

    String text() {
        return String.join(",", marks);
    }

    /// Whether this instance is known to lack a store that the other has in a sub-topology.
    boolean lacksAnyOf(StoreNames other, int subTopology) {
        return !marks.isEmpty()
                && other.marks.stream().anyMatch(each -> each.startsWith(subTopology + "_") && !marks.contains(each));
    }
}
