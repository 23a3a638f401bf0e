package org.apache.kafka.common.replica;

import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/// Prefers the leader if it is in the consumer's rack, and then the most caught-up replica in that rack. Falls back to
/// the leader.
public class RackAwareReplicaSelector implements ReplicaSelector {
    @Override
    public Optional<ReplicaView> select(
            TopicPartition topicPartition, ClientMetadata clientMetadata, PartitionView partitionView) {
        String rack = clientMetadata.rackId();
        ReplicaView leader = partitionView.leader();
        if (rack == null || rack.isEmpty() || rack.equals(leader.endpoint().rack())) return Optional.of(leader);
        return partitionView.replicas().stream().filter(each -> rack.equals(each.endpoint().rack()))
                .max(ReplicaView.comparator()).or(() -> Optional.of(leader));
    }
}
