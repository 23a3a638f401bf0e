package moldau.streams.processor.assignment;

import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;

/// An instance, and what it has before the assignment.
public interface KafkaStreamsState {
    ProcessId processId();

    int numProcessingThreads();

    /// The names of its threads in the group.
    SortedSet<String> consumerClientIds();

    SortedSet<TaskId> previousActiveTasks();

    /// Tasks of which it has state without running them.
    SortedSet<TaskId> previousStandbyTasks();

    /// Records that it would have to restore; negative if it runs the task.
    ///
    /// @throws UnsupportedOperationException if lags were not asked for, as do the next two
    long lagFor(TaskId task);

    /// The stateful tasks that one of its threads has had, the one with the least lag first.
    SortedSet<TaskId> prevTasksByLag(String consumerClientId);

    Map<TaskId, Long> statefulTasksToLagSums();

    /// Its `application.server`.
    Optional<HostInfo> hostInfo();

    /// Its settings `client.tag.*`.
    Map<String, String> clientTags();

    Optional<String> rackId();
}
