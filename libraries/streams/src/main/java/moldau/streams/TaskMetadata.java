package moldau.streams;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// A task of this instance, with its progress.
public interface TaskMetadata {
    TaskId taskId();

    Set<TopicPartition> topicPartitions();

    /// Returns the committed offset of each input partition, or -1 if it has none.
    Map<TopicPartition, Long> committedOffsets();

    /// Returns the offset of the last record that was received from each partition, or -1 if none was.
    Map<TopicPartition, Long> endOffsets();

    /// Returns since when the task has been waiting for records of one of its partitions, in epoch milliseconds.
    Optional<Long> timeCurrentIdlingStarted();
}
