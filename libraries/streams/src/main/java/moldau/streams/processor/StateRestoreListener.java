package moldau.streams.processor;

import moldau.client.TopicPartition;

/// Is told how stores are filled from their changelogs before work begins.
public interface StateRestoreListener {
    void onRestoreStart(TopicPartition topicPartition, String storeName, long startingOffset,
            long endingOffset);

    void onBatchRestored(TopicPartition topicPartition, String storeName, long batchEndOffset,
            long numRestored);

    void onRestoreEnd(TopicPartition topicPartition, String storeName, long totalRestored);

    /// The task left before its store was full.
    default void onRestoreSuspended(
            TopicPartition topicPartition, String storeName, long totalRestored) {}
}
