package moldau.client.engine;

import java.util.Set;
import moldau.client.TopicPartition;

/// Hears what a consumer does, in order to count it. It is told once for each request or poll and never for each
/// record. Calls come from the consumer's thread and from the loop, so they must not block.
public interface ConsumerObserver {
    ConsumerObserver NONE = new ConsumerObserver() {};

    /// What takes time in a group.
    enum Timed {
        COMMIT,
        HEARTBEAT,
        JOIN,
        SYNC,
        REBALANCE,
        PARTITIONS_REVOKED,
        PARTITIONS_ASSIGNED,
        PARTITIONS_LOST
    }

    default void took(Timed what, long ms) {}

    default void rebalanceFailed() {}

    /// These are all partitions that are read from now on.
    default void assigned(Set<TopicPartition> partitions) {}

    /// A broker has answered a fetch with so many bytes and records in all.
    default void fetched(long ms, int throttleMs, long bytes, long records) {}

    /// An answer to a fetch had so much of one topic.
    default void fetched(String topic, long bytes, long records) {}

    /// Records were handed to the program.
    default void consumed(TopicPartition partition, int records, long bytes) {}

    /// @param lag records from the position to the end
    /// @param lead records from the start of the log to the position; negative if the broker does not tell
    /// @param replica that is read from in the place of the leader; -1 for none
    default void stands(TopicPartition partition, long lag, long lead, int replica) {}

    /// A poll waited so long for something to come.
    default void idled(long nanos) {}
}
