package moldau.client.common;

import java.util.List;

/// Who leads and keeps a partition.
///
/// @param leader null if there is none
/// @param elr replicas that may lead although they are not in sync (KIP-966); null if the broker does not tell
/// @param lastKnownElr as `elr`, of before
public record TopicPartitionInfo(
        int partition, Node leader, List<Node> replicas, List<Node> isr, List<Node> elr, List<Node> lastKnownElr) {
    public TopicPartitionInfo(int partition, Node leader, List<Node> replicas, List<Node> isr) {
        this(partition, leader, replicas, isr, null, null);
    }
}
