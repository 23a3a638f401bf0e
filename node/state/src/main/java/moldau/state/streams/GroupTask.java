package moldau.state.streams;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/// One sub-topology on one partition of its sources.
public record GroupTask(String subtopology, int partition) implements Comparable<GroupTask> {
    @Override
    public int compareTo(GroupTask other) {
        int order = subtopology.compareTo(other.subtopology);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    /// Tasks as messages and records have them: one row for each sub-topology.
    public static <R> List<R> rows(Collection<GroupTask> tasks, BiFunction<String, List<Integer>, R> row) {
        var partitions = new TreeMap<String, List<Integer>>();
        for (GroupTask each : new TreeSet<>(tasks)) {
            partitions.computeIfAbsent(each.subtopology, _ -> new ArrayList<>()).add(each.partition);
        }
        return partitions.entrySet().stream().map(each -> row.apply(each.getKey(), each.getValue())).toList();
    }

    /// The way back from [#rows].
    public static <R> SortedSet<GroupTask> of(
            List<R> rows, Function<R, String> subtopology, Function<R, List<Integer>> partitions) {
        var tasks = new TreeSet<GroupTask>();
        for (R row : rows) {
            for (int each : partitions.apply(row)) tasks.add(new GroupTask(subtopology.apply(row), each));
        }
        return tasks;
    }

    @Override
    public String toString() {
        return subtopology + "_" + partition;
    }
}
