package moldau.streams.processor.assignment;

import java.util.Set;
import moldau.streams.processor.TaskId;

/// A task that is to be assigned.
public interface TaskInfo {
    TaskId id();

    /// Whether it has stores that a changelog restores.
    boolean isStateful();

    Set<String> stateStoreNames();

    Set<TaskTopicPartition> topicPartitions();
}
