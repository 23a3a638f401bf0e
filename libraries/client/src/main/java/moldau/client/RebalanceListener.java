package moldau.client;

import java.util.Collection;

/// Is notified when a group member gains or loses partitions. It is called on the thread that polls.
public interface RebalanceListener {
    RebalanceListener NONE = new RebalanceListener() {};

    /// Is called before partitions are released. This is the last chance to commit their offsets.
    default void revoked(Collection<TopicPartition> partitions) {}

    /// Is called when partitions have been added.
    default void assigned(Collection<TopicPartition> partitions) {}

    /// Is called when partitions were taken away without a revocation. Other members may already be reading them.
    default void lost(Collection<TopicPartition> partitions) {
        revoked(partitions);
    }
}
