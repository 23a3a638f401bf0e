package moldau.client.common;

import java.util.Objects;
import moldau.client.TopicPartition;

/// A partition with its topic's id, which distinguishes it from earlier topics of the same name.
public record TopicIdPartition(Uuid topicId, TopicPartition topicPartition) {
    public TopicIdPartition {
        Objects.requireNonNull(topicId, "topicId");
        Objects.requireNonNull(topicPartition, "topicPartition");
    }

    /// Creates a partition from its parts.
    ///
    /// @param topic null if only the id is known
    public TopicIdPartition(Uuid topicId, int partition, String topic) {
        this(topicId, new TopicPartition(topic, partition));
    }

    public String topic() {
        return topicPartition.topic();
    }

    public int partition() {
        return topicPartition.partition();
    }

    @Override
    public int hashCode() {
        return Objects.hash(topicId, topicPartition);
    }

    @Override
    public String toString() {
        return topicId + ":" + topicPartition;
    }
}
