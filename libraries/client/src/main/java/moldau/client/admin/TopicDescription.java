package moldau.client.admin;

import java.util.List;
import java.util.Set;
import moldau.client.common.TopicPartitionInfo;
import moldau.client.common.Uuid;
import moldau.client.common.acl.AclOperation;

/// Describes a topic.
///
/// @param authorizedOperations null unless they were requested
public record TopicDescription(
        String name, boolean isInternal, List<TopicPartitionInfo> partitions, Set<AclOperation> authorizedOperations,
        Uuid topicId) {
    public TopicDescription(String name, boolean isInternal, List<TopicPartitionInfo> partitions) {
        this(name, isInternal, partitions, Set.of());
    }

    public TopicDescription(
            String name, boolean isInternal, List<TopicPartitionInfo> partitions,
            Set<AclOperation> authorizedOperations) {
        this(name, isInternal, partitions, authorizedOperations, Uuid.ZERO_UUID);
    }
}
