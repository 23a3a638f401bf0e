package moldau.streams;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.processor.TaskId;

/// A task of this instance, and how far it is.
public interface TaskMetadata {
    TaskId taskId();

    Set<TopicPartition> topicPartitions();

    /// The next offsets to be processed, as committed last; -1 for partitions without a commit.
    Map<TopicPartition, Long> committedOffsets();

    /// The offset of the last record that came of each partition; -1 if none has.
    Map<TopicPartition, Long> endOffsets();

    /// Since when, in milliseconds since 1970, it has been waiting for records of some partition.
    Optional<Long> timeCurrentIdlingStarted();
}
