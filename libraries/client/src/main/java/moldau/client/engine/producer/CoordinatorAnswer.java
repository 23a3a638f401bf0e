package moldau.client.engine.producer;

import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;

/// What came of a question to a coordinator.
///
/// @param failure [Refused], or [Unreachable] if no answer came; null if all is well
/// @param producerId with the epoch: who the producer is from now on, where the answer says so
/// @param offersEpochs whether the cluster gives each transaction an epoch of its own by now (KIP-890)
record CoordinatorAnswer(RuntimeException failure, long producerId, short producerEpoch, boolean offersEpochs) {
    static CoordinatorAnswer failed(RuntimeException failure) {
        return new CoordinatorAnswer(failure, Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH, false);
    }

    /// Whether the request may have arrived, or may still arrive at any time.
    boolean isSilence() {
        return failure instanceof Unreachable;
    }

    short error() {
        return switch (failure) {
            case null -> Errors.NONE;
            case Refused refused -> refused.code();
            case Unreachable _ -> Errors.NETWORK_EXCEPTION;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }
}
