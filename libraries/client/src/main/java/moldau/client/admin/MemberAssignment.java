package moldau.client.admin;

import java.util.Set;
import moldau.client.TopicPartition;

/// What a member reads.
public record MemberAssignment(Set<TopicPartition> topicPartitions) {
    public MemberAssignment {
        topicPartitions = topicPartitions == null ? Set.of() : Set.copyOf(topicPartitions);
    }
}
