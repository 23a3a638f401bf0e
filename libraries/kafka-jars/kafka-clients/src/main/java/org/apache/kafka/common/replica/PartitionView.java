package org.apache.kafka.common.replica;

import java.util.Set;

/// The replicas that a consumer could read from.
public interface PartitionView {
    /// The leader is among them.
    Set<ReplicaView> replicas();

    ReplicaView leader();

    record DefaultPartitionView(Set<ReplicaView> replicas, ReplicaView leader) implements PartitionView {}
}
