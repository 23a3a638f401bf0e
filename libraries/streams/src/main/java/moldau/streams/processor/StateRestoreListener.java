package moldau.streams.processor;

import moldau.client.TopicPartition;

/// Is notified while stores are restored from their changelogs, before their tasks start processing.
public interface StateRestoreListener {
    void onRestoreStart(TopicPartition topicPartition, String storeName, long startingOffset,
            long endingOffset);

    void onBatchRestored(TopicPartition topicPartition, String storeName, long batchEndOffset,
            long numRestored);

    void onRestoreEnd(TopicPartition topicPartition, String storeName, long totalRestored);

    /// Is called if the task moves away before its store is restored.
    default void onRestoreSuspended(
            TopicPartition topicPartition, String storeName, long totalRestored) {}
}
