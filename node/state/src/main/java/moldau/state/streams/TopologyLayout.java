package moldau.state.streams;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import moldau.base.Amounts;
import moldau.wire.message.StreamsGroupHeartbeatResponse.Status;
import moldau.wire.record.StreamsGroupTopologyValue.Subtopology;
import moldau.wire.record.StreamsGroupTopologyValue.TopicInfo;

/// A topology on the topics of a cluster: how many partitions its internal topics need, which tasks there are, and
/// what keeps it from running.
///
/// A sub-topology has as many tasks as the largest topic that it reads has partitions, and its changelogs have as
/// many partitions. A repartition topic without a fixed number gets as many as its writers have tasks, or as the
/// topics have that it is joined with.
///
/// @param obstacle null if it can run
/// @param partitions by topic; empty if they cannot be told
/// @param missing the internal topics to be made, each with its number of partitions
public record TopologyLayout(
        GroupTopology topology, Status obstacle, Map<String, Integer> partitions, List<TopicInfo> missing) {
    /// The most topics that a status message lists.
    private static final int NAMED_MAX = 3;

    /// @param existing the partitions of a topic; 0 if there is none of that name
    public static TopologyLayout of(GroupTopology topology, ToIntFunction<String> existing) {
        SortedMap<String, TopicInfo> internal = repartitions(topology);
        var absent = new TreeSet<String>();
        for (Subtopology each : topology.subtopologies()) absent.addAll(each.sourceTopics());
        absent.removeIf(each -> existing.applyAsInt(each) > 0);
        if (!absent.isEmpty()) {
            return stopped(topology, GroupStatus.MISSING_SOURCE_TOPICS,
                    "The application reads topics that do not exist: " + some(absent) + ".");
        }
        // An invalid topology can come only from the log, because a member that joins with one is rejected.
        String fault = topology.fault();
        if (!fault.isEmpty()) return stopped(topology, GroupStatus.INCORRECTLY_PARTITIONED_TOPICS, fault);
        Map<String, Integer> counts = counts(topology, existing);
        for (Subtopology each : topology.subtopologies()) {
            for (Set<String> joined : GroupTopology.joined(each)) {
                String complaint = makeEqual(joined, internal, counts);
                if (!complaint.isEmpty()) {
                    return stopped(topology, GroupStatus.INCORRECTLY_PARTITIONED_TOPICS, complaint);
                }
            }
        }
        for (Subtopology each : topology.subtopologies()) {
            int tasks = largest(each, counts);
            for (TopicInfo changelog : each.stateChangelogTopics()) {
                // A table's source topic may serve as its changelog, and is then not an internal topic to create.
                if (GroupTopology.inputs(each).contains(changelog.name())) continue;
                internal.put(changelog.name(), changelog);
                counts.merge(changelog.name(), tasks, Math::max);
            }
        }
        return compare(topology, internal, counts, existing);
    }

    private static TopologyLayout compare(GroupTopology topology, Map<String, TopicInfo> internal,
            Map<String, Integer> counts, ToIntFunction<String> existing) {
        var missing = new ArrayList<TopicInfo>();
        for (TopicInfo each : internal.values()) {
            int needed = counts.get(each.name());
            int found = existing.applyAsInt(each.name());
            if (found == 0) {
                missing.add(each.withPartitions(needed));
            } else if (found != needed) {
                return stopped(topology, GroupStatus.INCORRECTLY_PARTITIONED_TOPICS, "Topic " + each.name() + " has "
                        + found + " partitions, but the application needs " + needed + ": its topology or the"
                        + " partitions of an input topic have changed. Undo the change, or reset the application.");
            }
        }
        Status obstacle = missing.isEmpty() ? null : GroupStatus.MISSING_INTERNAL_TOPICS.because(
                "Internal topics have not been created yet: " + some(missing.stream().map(TopicInfo::name).toList())
                        + ".");
        return new TopologyLayout(topology, obstacle, counts, missing);
    }

    private static TopologyLayout stopped(GroupTopology topology, GroupStatus status, String why) {
        return new TopologyLayout(topology, status.because(why), Map.of(), List.of());
    }

    /// Lists the first few names, for a message.
    public static String some(Collection<String> names) {
        return Amounts.some(names, NAMED_MAX);
    }

    static SortedMap<String, TopicInfo> repartitions(GroupTopology topology) {
        var all = new TreeMap<String, TopicInfo>();
        for (Subtopology each : topology.subtopologies()) {
            for (TopicInfo topic : each.repartitionSourceTopics()) all.put(topic.name(), topic);
        }
        return all;
    }

    /// The partitions of sources, and of those repartition topics whose number can be told.
    static Map<String, Integer> counts(GroupTopology topology, ToIntFunction<String> existing) {
        var counts = new TreeMap<String, Integer>();
        for (Subtopology each : topology.subtopologies()) {
            for (String source : each.sourceTopics()) counts.put(source, existing.applyAsInt(source));
        }
        var open = new TreeSet<String>();
        for (TopicInfo each : repartitions(topology).values()) {
            if (each.partitions() > 0) counts.put(each.name(), each.partitions());
            else open.add(each.name());
        }
        // Repeat until nothing changes, because the writer of a repartition topic may itself read one whose count is
        // not known yet.
        boolean isAny = true;
        while (isAny && !open.isEmpty()) {
            isAny = false;
            for (Subtopology writer : topology.subtopologies()) {
                int tasks = largest(writer, counts);
                for (String sink : writer.repartitionSinkTopics()) {
                    if (tasks == 0 || !open.remove(sink)) continue;
                    counts.put(sink, tasks);
                    isAny = true;
                }
            }
        }
        return counts;
    }

    private static int largest(Subtopology subtopology, Map<String, Integer> counts) {
        int most = 0;
        for (String each : GroupTopology.inputs(subtopology)) most = Math.max(most, counts.getOrDefault(each, 0));
        return most;
    }

    /// Gives co-partitioned topics the same count in `counts`.
    ///
    /// @return the error message if their fixed counts differ; otherwise empty
    private static String makeEqual(
            Set<String> joined, Map<String, TopicInfo> repartitions, Map<String, Integer> counts) {
        var fixed = new TreeMap<String, Integer>();
        int most = 0;
        for (String each : joined) {
            TopicInfo ours = repartitions.get(each);
            if (ours == null || ours.partitions() > 0) fixed.put(each, counts.get(each));
            most = Math.max(most, counts.get(each));
        }
        if (Set.copyOf(fixed.values()).size() > 1) {
            return "Joined topics must be co-partitioned, but their numbers of partitions differ: " + fixed
                    + ". Repartition one of them, or recreate the topics.";
        }
        for (String each : joined) counts.put(each, fixed.isEmpty() ? most : fixed.firstEntry().getValue());
        return "";
    }

    public boolean isReady() {
        return obstacle == null;
    }

    /// All tasks, each with whether it has stores; none unless it is ready.
    public SortedMap<GroupTask, Boolean> tasks() {
        var tasks = new TreeMap<GroupTask, Boolean>();
        if (!isReady()) return tasks;
        for (Subtopology each : topology.subtopologies()) {
            for (int partition = largest(each, partitions) - 1; partition >= 0; partition--) {
                tasks.put(new GroupTask(each.subtopologyId(), partition), !each.stateChangelogTopics().isEmpty());
            }
        }
        return tasks;
    }

    /// The partitions that these tasks read, by topic.
    public SortedMap<String, List<Integer>> inputs(Set<GroupTask> tasks) {
        var inputs = new TreeMap<String, List<Integer>>();
        for (Subtopology each : topology.subtopologies()) {
            for (String topic : GroupTopology.inputs(each)) {
                List<Integer> read = tasks.stream().filter(task -> task.subtopology().equals(each.subtopologyId()))
                        .map(GroupTask::partition).filter(index -> index < partitions.getOrDefault(topic, 0))
                        .sorted().toList();
                if (!read.isEmpty()) inputs.put(topic, read);
            }
        }
        return inputs;
    }
}
