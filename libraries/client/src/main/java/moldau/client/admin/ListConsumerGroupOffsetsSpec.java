package moldau.client.admin;

import java.util.Collection;
import moldau.client.TopicPartition;

/// Of which partitions a group's offsets are wanted.
public class ListConsumerGroupOffsetsSpec {
    private Collection<TopicPartition> topicPartitions;

    /// @param topicPartitions null for all
    public ListConsumerGroupOffsetsSpec topicPartitions(Collection<TopicPartition> topicPartitions) {
        this.topicPartitions = topicPartitions;
        return this;
    }

    public Collection<TopicPartition> topicPartitions() {
        return topicPartitions;
    }
}
