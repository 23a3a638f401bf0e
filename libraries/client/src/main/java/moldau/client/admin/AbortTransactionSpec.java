package moldau.client.admin;

import moldau.client.TopicPartition;

/// A transaction that is open in a partition and that nobody else will end.
public record AbortTransactionSpec(
        TopicPartition topicPartition, long producerId, short producerEpoch, int coordinatorEpoch) {}
