package moldau.client.admin;

import java.util.Collection;
import moldau.client.TopicPartition;

/// Which offsets of a streams group are wanted.
public class ListStreamsGroupOffsetsSpec {
    private Collection<TopicPartition> topicPartitions;

    /// @param topicPartitions null for all
    public ListStreamsGroupOffsetsSpec topicPartitions(Collection<TopicPartition> topicPartitions) {
        this.topicPartitions = topicPartitions;
        return this;
    }

    public Collection<TopicPartition> topicPartitions() {
        return topicPartitions;
    }
}
