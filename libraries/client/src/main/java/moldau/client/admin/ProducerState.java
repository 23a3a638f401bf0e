package moldau.client.admin;

import java.util.OptionalInt;
import java.util.OptionalLong;

/// What a partition remembers of a producer.
///
/// @param coordinatorEpoch of who ended its last transaction
/// @param currentTransactionStartOffset where the transaction begins that it has open
public record ProducerState(
        long producerId, int producerEpoch, int lastSequence, long lastTimestamp, OptionalInt coordinatorEpoch,
        OptionalLong currentTransactionStartOffset) {}
