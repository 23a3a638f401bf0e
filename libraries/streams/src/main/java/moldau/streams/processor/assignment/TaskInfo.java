package moldau.streams.processor.assignment;

import java.util.Set;
import moldau.streams.processor.TaskId;

/// A task that is to be assigned.
public interface TaskInfo {
    TaskId id();

    /// Returns whether the task has stores with a changelog.
    boolean isStateful();

    Set<String> stateStoreNames();

    Set<TaskTopicPartition> topicPartitions();
}
