package moldau.client.admin;

import java.util.Collection;
import java.util.Objects;
import moldau.client.TopicPartition;

/// Selects the partitions whose start offsets are listed.
public class ListShareGroupOffsetsSpec {
    private Collection<TopicPartition> topicPartitions;

    /// Selects partitions. Null selects all.
    public ListShareGroupOffsetsSpec topicPartitions(Collection<TopicPartition> topicPartitions) {
        this.topicPartitions = topicPartitions;
        return this;
    }

    public Collection<TopicPartition> topicPartitions() {
        return topicPartitions;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ListShareGroupOffsetsSpec it && Objects.equals(topicPartitions, it.topicPartitions);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(topicPartitions);
    }

    @Override
    public String toString() {
        return "ListShareGroupOffsetsSpec(topicPartitions=" + topicPartitions + ")";
    }
}
