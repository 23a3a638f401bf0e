package moldau.streams.engine.run;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;

/// Tracks task state on disk that no thread has open, left by an earlier process or by migrated tasks. Its offsets are
/// reported to the group, so that tasks are assigned where they have little to restore.
final class IdleState {
    private static final String CHANGELOG = "-changelog";

    private final Map<TaskId, Long> offsetSums = new TreeMap<>();

    /// Scans the state directory once, before any thread opens a task.
    ///
    /// @throws StreamsException if the state belongs to another application, and would be mistaken for this one's
    IdleState(StateDirectory directory, TopologyPlan plan) {
        for (TaskId each : directory.tasks()) {
            Map<TopicPartition, Long> offsets = DiskOffsets.of(directory.of(each).toFile());
            Set<String> topics = offsets.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
            for (String topic : topics) if (isOfAnother(plan, topic, topics)) throw refusal(plan, topic, directory);
            long sum = offsets.values().stream().mapToLong(offset -> offset + 1).sum();
            if (sum > 0) offsetSums.put(each, sum);
        }
    }

    /// Whether a topic is the changelog that a store of this topology would have under another `application.id`, and
    /// stands in the place of the store's own. An input can be a changelog too, and may have any name.
    ///
    /// @param found all topics of which the task has offsets
    private static boolean isOfAnother(TopologyPlan plan, String topic, Set<String> found) {
        if (topic.startsWith(plan.applicationId() + "-")) return false;
        if (plan.subTopologies().stream().anyMatch(each -> each.sourceTopics().contains(topic))) return false;
        List<Map.Entry<String, SubTopology.ChangelogTopic>> changelogs =
                plan.subTopologies().stream().flatMap(each -> each.changelogs().entrySet().stream()).toList();
        return changelogs.stream().anyMatch(each -> !each.getValue().isSource()
                && topic.endsWith("-" + each.getKey() + CHANGELOG) && !found.contains(each.getValue().name()));
    }

    private static StreamsException refusal(TopologyPlan plan, String topic, StateDirectory directory) {
        return new StreamsException("The state in " + directory.path() + " is of another application, with the"
                + " topic " + topic + ", and not of " + plan.applicationId() + ". Set application.id back to what it"
                + " was, set state.dir to another place, or delete the directory to restore the state of "
                + plan.applicationId() + " from its changelogs.");
    }

    /// Returns each task's sum of changelog offsets.
    synchronized Map<TaskId, Long> offsetSums() {
        return new TreeMap<>(offsetSums);
    }

    synchronized void taken(TaskId task) {
        offsetSums.remove(task);
    }

    synchronized void left(TaskId task, long offsetSum) {
        if (offsetSum > 0) offsetSums.put(task, offsetSum);
    }
}
