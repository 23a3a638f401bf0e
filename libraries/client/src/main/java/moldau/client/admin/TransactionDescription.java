package moldau.client.admin;

import java.util.OptionalLong;
import java.util.Set;
import moldau.client.TopicPartition;

/// What a coordinator knows of a transactional id.
///
/// @param transactionStartTimeMs of what is open
/// @param topicPartitions that take part in it
public record TransactionDescription(
        int coordinatorId, TransactionState state, long producerId, int producerEpoch, long transactionTimeoutMs,
        OptionalLong transactionStartTimeMs, Set<TopicPartition> topicPartitions) {}
