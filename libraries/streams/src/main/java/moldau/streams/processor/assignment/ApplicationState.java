package moldau.streams.processor.assignment;

import java.util.Map;
import moldau.streams.processor.TaskId;

/// The instances and tasks from which an assignor computes an assignment.
public interface ApplicationState {
    /// Returns the state of each instance.
    ///
    /// @param computeTaskLags true if the assignor needs the lags of tasks
    /// @throws moldau.streams.errors.TaskAssignmentException if lags are requested and cannot be fetched
    Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags);

    AssignmentConfigs assignmentConfigs();

    Map<TaskId, TaskInfo> allTasks();
}
