package moldau.streams.processor.assignment;

import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;

/// A partition that a task reads, or keeps a store in.
public interface TaskTopicPartition {
    TopicPartition topicPartition();

    boolean isSource();

    boolean isChangelog();

    /// The racks of its replicas; empty if they are not known.
    Optional<Set<String>> rackIds();
}
