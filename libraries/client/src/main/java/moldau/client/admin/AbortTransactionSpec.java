package moldau.client.admin;

import moldau.client.TopicPartition;

/// Identifies a hanging transaction in one partition.
public record AbortTransactionSpec(
        TopicPartition topicPartition, long producerId, short producerEpoch, int coordinatorEpoch) {}
