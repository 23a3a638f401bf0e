package moldau.client.admin;

import java.util.OptionalLong;
import java.util.Set;
import moldau.client.TopicPartition;

/// Describes a transactional id.
///
/// @param transactionStartTimeMs the start of its open transaction
/// @param topicPartitions the partitions of that transaction
public record TransactionDescription(
        int coordinatorId, TransactionState state, long producerId, int producerEpoch, long transactionTimeoutMs,
        OptionalLong transactionStartTimeMs, Set<TopicPartition> topicPartitions) {}
