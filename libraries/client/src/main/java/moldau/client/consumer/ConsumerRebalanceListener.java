package moldau.client.consumer;

import java.util.Collection;
import moldau.client.TopicPartition;

/// Hears, on the thread that polls, which partitions a member of a group is given and loses.
public interface ConsumerRebalanceListener {
    /// About to be given up: the last chance to commit.
    void onPartitionsRevoked(Collection<TopicPartition> partitions);

    /// These are read from now on, beside those that were before.
    void onPartitionsAssigned(Collection<TopicPartition> partitions);

    /// Gone without having been given up: others may read them already.
    default void onPartitionsLost(Collection<TopicPartition> partitions) {
        onPartitionsRevoked(partitions);
    }
}
