package moldau.client.admin;

import java.util.Set;
import moldau.client.TopicPartition;

/// The partitions that are assigned to a member.
public record MemberAssignment(Set<TopicPartition> topicPartitions) {
    public MemberAssignment {
        topicPartitions = topicPartitions == null ? Set.of() : Set.copyOf(topicPartitions);
    }
}
