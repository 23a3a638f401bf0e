package moldau.client.admin;

import java.util.Set;
import moldau.client.TopicPartition;

/// The partitions that a member of a share group fetches from; others may fetch from them too.
public record ShareMemberAssignment(Set<TopicPartition> topicPartitions) {
    public ShareMemberAssignment {
        topicPartitions = topicPartitions == null ? Set.of() : Set.copyOf(topicPartitions);
    }
}
