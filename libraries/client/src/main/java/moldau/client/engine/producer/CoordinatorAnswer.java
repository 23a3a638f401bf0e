package moldau.client.engine.producer;

import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;

/// The result of a request to a coordinator.
///
/// @param failure [Refused], [Unreachable] if no response came, or null on success
/// @param producerId the producer id to use from now on, with the epoch, if the response has them
/// @param offersEpochs whether the cluster bumps the epoch with each transaction (KIP-890)
record CoordinatorAnswer(RuntimeException failure, long producerId, short producerEpoch, boolean offersEpochs) {
    static CoordinatorAnswer failed(RuntimeException failure) {
        return new CoordinatorAnswer(failure, Batch.NO_PRODUCER_ID, Batch.NO_PRODUCER_EPOCH, false);
    }

    /// Returns whether no response came, so that the request may have been applied or may still be.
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
