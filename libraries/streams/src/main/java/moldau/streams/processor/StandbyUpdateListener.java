package moldau.streams.processor;

import moldau.client.TopicPartition;

/// Is told how copies of stores on standby keep up with their changelogs.
public interface StandbyUpdateListener {
    /// Why a copy is not updated any more.
    enum SuspendReason {
        /// It went to another instance.
        MIGRATED,
        /// It became the active one.
        PROMOTED
    }

    /// @param startingOffset the first offset to be read
    void onUpdateStart(TopicPartition topicPartition, String storeName, long startingOffset);

    void onBatchLoaded(TopicPartition topicPartition, String storeName, TaskId taskId,
            long batchEndOffset, long batchSize, long currentEndOffset);

    void onUpdateSuspended(TopicPartition topicPartition, String storeName, long storeOffset,
            long currentEndOffset, SuspendReason reason);
}
