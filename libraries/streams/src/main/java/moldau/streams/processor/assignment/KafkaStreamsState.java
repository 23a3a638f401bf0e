package moldau.streams.processor.assignment;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;

/// An instance, with the tasks and state that it has before the assignment.
public interface KafkaStreamsState {
    ProcessId processId();

    int numProcessingThreads();

    /// Returns the ids of the instance's threads in the group.
    SortedSet<String> consumerClientIds();

    SortedSet<TaskId> previousActiveTasks();

    /// Returns the tasks for which the instance has state, but which it does not run.
    SortedSet<TaskId> previousStandbyTasks();

    /// Returns how many records the instance would have to restore, or a negative number if it runs the task.
    ///
    /// @throws UnsupportedOperationException if lags were not requested; the other methods that use lags do the same
    long lagFor(TaskId task);

    /// Returns the stateful tasks that one thread has had, with the smallest lag first.
    SortedSet<TaskId> prevTasksByLag(String consumerClientId);

    Map<TaskId, Long> statefulTasksToLagSums();

    /// Returns the instance's `application.server`.
    Optional<HostInfo> hostInfo();

    /// Returns the instance's `client.tag.*` settings.
    Map<String, String> clientTags();

    Optional<String> rackId();
}
