package moldau.streams.processor.assignment;

import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;

/// An input or changelog partition of a task.
public interface TaskTopicPartition {
    TopicPartition topicPartition();

    boolean isSource();

    boolean isChangelog();

    /// Returns the racks of the partition's replicas, if they are known.
    Optional<Set<String>> rackIds();
}
