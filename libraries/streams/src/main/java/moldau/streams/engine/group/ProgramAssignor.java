package moldau.streams.engine.group;

import java.util.Set;
import java.util.function.Function;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.AssignmentConfigs;
import moldau.streams.processor.assignment.TaskAssignor;

/// The custom assignor from `task.assignor.class`, with the inputs that it needs beyond the members' subscriptions.
///
/// @param stores the names of a task's stores
/// @param changelogs the partitions that restore them
public record ProgramAssignor(TaskAssignor assignor, AssignmentConfigs configs, Function<TaskId, Set<String>> stores,
        Function<TaskId, Set<TopicPartition>> changelogs) {}
