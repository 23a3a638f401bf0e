package moldau.client.engine.admin;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.engine.group.StreamsInputs;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupDescribeResponse.Subtopology;

/// A streams group (KIP-1071), with the number of partitions of each of its input topics.
public record RunningStreamsGroup(StreamsGroupDescribeResponse.Group group, Map<String, Integer> partitions) {
    /// Returns the subtopologies, or none if the broker does not report them.
    public List<Subtopology> subtopologies() {
        return group.topology() == null || group.topology().subtopologies() == null
                ? List.of() : group.topology().subtopologies();
    }

    /// Returns the input partitions of one task.
    public SortedSet<TopicPartition> inputs(String subtopology, int partition) {
        var inputs = new TreeSet<TopicPartition>();
        for (Subtopology each : subtopologies()) {
            if (!each.subtopologyId().equals(subtopology)) continue;
            for (String topic : StreamsInputs.of(each)) {
                if (partition < partitions.getOrDefault(topic, 0)) inputs.add(new TopicPartition(topic, partition));
            }
        }
        return inputs;
    }

    /// Returns the input partitions of the active tasks in an assignment.
    public List<TopicPartition> inputs(StreamsGroupDescribeResponse.Assignment assignment) {
        var inputs = new TreeSet<TopicPartition>();
        for (var row : assignment.activeTasks()) {
            for (int each : row.partitions()) inputs.addAll(inputs(row.subtopologyId(), each));
        }
        return List.copyOf(inputs);
    }
}
