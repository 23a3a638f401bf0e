package moldau.client.admin;

import java.util.Collection;
import moldau.client.TopicPartition;

/// Selects the partitions whose committed offsets are listed.
public class ListConsumerGroupOffsetsSpec {
    private Collection<TopicPartition> topicPartitions;

    /// Selects partitions. Null selects all.
    public ListConsumerGroupOffsetsSpec topicPartitions(Collection<TopicPartition> topicPartitions) {
        this.topicPartitions = topicPartitions;
        return this;
    }

    public Collection<TopicPartition> topicPartitions() {
        return topicPartitions;
    }
}
