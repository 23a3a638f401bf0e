package moldau.streams.processor;

import moldau.client.TopicPartition;

/// Is notified of the progress of standby replicas.
public interface StandbyUpdateListener {
    /// Why a standby replica is no longer updated.
    enum SuspendReason {
        /// The task has moved to another instance.
        MIGRATED,
        /// The task has become active.
        PROMOTED
    }

    /// Is called when a standby replica starts to follow its changelog.
    ///
    /// @param startingOffset the first offset to read
    void onUpdateStart(TopicPartition topicPartition, String storeName, long startingOffset);

    void onBatchLoaded(TopicPartition topicPartition, String storeName, TaskId taskId,
            long batchEndOffset, long batchSize, long currentEndOffset);

    void onUpdateSuspended(TopicPartition topicPartition, String storeName, long storeOffset,
            long currentEndOffset, SuspendReason reason);
}
