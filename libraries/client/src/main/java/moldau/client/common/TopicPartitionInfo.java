package moldau.client.common;

import java.util.List;

/// The leader and the replicas of a partition.
///
/// @param leader null if there is none
/// @param elr the eligible leader replicas (KIP-966), or null if the broker does not report them
/// @param lastKnownElr the last known eligible leader replicas, or null likewise
public record TopicPartitionInfo(
        int partition, Node leader, List<Node> replicas, List<Node> isr, List<Node> elr, List<Node> lastKnownElr) {
    public TopicPartitionInfo(int partition, Node leader, List<Node> replicas, List<Node> isr) {
        this(partition, leader, replicas, isr, null, null);
    }
}
