package moldau.client.admin;

import java.util.OptionalInt;
import java.util.OptionalLong;

/// A producer's state in one partition.
///
/// @param coordinatorEpoch the epoch of the coordinator that ended its last transaction
/// @param currentTransactionStartOffset the first offset of its open transaction
public record ProducerState(
        long producerId, int producerEpoch, int lastSequence, long lastTimestamp, OptionalInt coordinatorEpoch,
        OptionalLong currentTransactionStartOffset) {}
