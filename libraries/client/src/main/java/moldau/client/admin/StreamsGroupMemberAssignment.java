package moldau.client.admin;

import java.util.List;

/// The tasks of a member of a streams group.
public record StreamsGroupMemberAssignment(
        List<TaskIds> activeTasks, List<TaskIds> standbyTasks, List<TaskIds> warmupTasks) {
    /// Tasks of one sub-topology.
    public record TaskIds(String subtopologyId, List<Integer> partitions) {}
}
