package moldau.streams.processor;

import java.util.Objects;
import moldau.streams.errors.TaskIdFormatException;

/// Identifies a task by its subtopology and its partition, as in `0_3`.
public class TaskId implements Comparable<TaskId> {
    public static final String NAMED_TOPOLOGY_DELIMITER = "__";

    private final int subtopology;
    private final int partition;
    private final String topologyName;

    public TaskId(int subtopology, int partition) {
        this(subtopology, partition, null);
    }

    /// Creates the id of a task in a named topology.
    ///
    /// @param topologyName null or empty if the topology has no name
    public TaskId(int subtopology, int partition, String topologyName) {
        this.subtopology = subtopology;
        this.partition = partition;
        this.topologyName = topologyName == null || topologyName.isEmpty() ? null : topologyName;
    }

    public int subtopology() {
        return subtopology;
    }

    public int partition() {
        return partition;
    }

    /// Returns the topology's name, or null if it has none.
    public String topologyName() {
        return topologyName;
    }

    @Override
    public String toString() {
        String id = subtopology + "_" + partition;
        return topologyName == null ? id : topologyName + NAMED_TOPOLOGY_DELIMITER + id;
    }

    /// Parses the result of [#toString].
    ///
    /// @throws TaskIdFormatException if the text has another format
    public static TaskId parse(String taskIdStr) {
        int delimiter = taskIdStr.indexOf(NAMED_TOPOLOGY_DELIMITER);
        String name = delimiter < 0 ? null : taskIdStr.substring(0, delimiter);
        String id = delimiter < 0 ? taskIdStr
                : taskIdStr.substring(delimiter + NAMED_TOPOLOGY_DELIMITER.length());
        int middle = id.indexOf('_');
        try {
            return new TaskId(Integer.parseInt(id.substring(0, Math.max(middle, 0))),
                    Integer.parseInt(id.substring(middle + 1)), name);
        } catch (NumberFormatException bad) {
            throw new TaskIdFormatException("A task id has the form <sub-topology>_<partition>, such as 0_1, not: "
                    + taskIdStr, bad);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TaskId that && subtopology == that.subtopology
                && partition == that.partition && Objects.equals(topologyName, that.topologyName);
    }

    @Override
    public int hashCode() {
        return Objects.hash(subtopology, partition, topologyName);
    }

    @Override
    public int compareTo(TaskId other) {
        if (!Objects.equals(topologyName, other.topologyName)) {
            if (topologyName == null || other.topologyName == null) {
                throw new IllegalStateException("Tasks of a named and of an unnamed topology have"
                        + " no order: " + this + " and " + other);
            }
            return topologyName.compareTo(other.topologyName);
        }
        int order = Integer.compare(subtopology, other.subtopology);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }
}
