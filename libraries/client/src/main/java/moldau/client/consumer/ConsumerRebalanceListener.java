package moldau.client.consumer;

import java.util.Collection;
import moldau.client.TopicPartition;

/// Is notified when a group member gains or loses partitions. It is called on the thread that polls.
public interface ConsumerRebalanceListener {
    /// Is called before partitions are released. This is the last chance to commit their offsets.
    void onPartitionsRevoked(Collection<TopicPartition> partitions);

    /// Is called with the partitions that were added to the member's assignment.
    void onPartitionsAssigned(Collection<TopicPartition> partitions);

    /// Is called when partitions were taken away without a revocation. Other members may already be reading them, so do
    /// not commit their offsets.
    default void onPartitionsLost(Collection<TopicPartition> partitions) {
        onPartitionsRevoked(partitions);
    }
}
