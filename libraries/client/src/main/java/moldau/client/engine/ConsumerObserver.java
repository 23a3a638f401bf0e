package moldau.client.engine;

import java.util.Set;
import moldau.client.TopicPartition;

/// Receives a consumer's events for its metrics, once per request or poll and never per record. Calls come from the
/// consumer's thread and from the event loop, so they must not block.
public interface ConsumerObserver {
    ConsumerObserver NONE = new ConsumerObserver() {};

    /// The group operations whose duration is measured.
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

    /// Reports the consumer's complete new assignment.
    default void assigned(Set<TopicPartition> partitions) {}

    /// Reports a fetch response, with its total bytes and records.
    default void fetched(long ms, int throttleMs, long bytes, long records) {}

    /// Reports one topic's part of a fetch response.
    default void fetched(String topic, long bytes, long records) {}

    /// Records were handed to the program.
    default void consumed(TopicPartition partition, int records, long bytes) {}

    /// Reports a partition's lag and lead.
    ///
    /// @param lag records from the position to the end
    /// @param lead records from the log start offset to the position; negative if unknown
    /// @param replica the preferred read replica, or -1 for the leader
    default void stands(TopicPartition partition, long lag, long lead, int replica) {}

    /// Reports the time that a poll has spent waiting.
    default void idled(long nanos) {}
}
