package moldau.streams.processor.assignment;

import java.util.Map;
import moldau.streams.processor.TaskId;

/// What an assignor decides on.
public interface ApplicationState {
    /// @param computeTaskLags whether they may be asked for lags
    /// @throws moldau.streams.errors.TaskAssignmentException if lags are wanted and the cluster does not tell them
    Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags);

    AssignmentConfigs assignmentConfigs();

    Map<TaskId, TaskInfo> allTasks();
}
