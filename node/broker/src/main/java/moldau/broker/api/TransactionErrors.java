package moldau.broker.api;

import moldau.state.Refusal;
import moldau.wire.Errors;

/// Maps the failures of a transaction coordinator to the error codes that clients expect.
final class TransactionErrors {
    /// The first Produce that knows TRANSACTION_ABORTABLE.
    private static final int PRODUCE_ABORTABLE_SINCE = 11;
    /// The first version of TxnOffsetCommit that supports TRANSACTION_ABORTABLE.
    private static final int OFFSETS_ABORTABLE_SINCE = 4;
    /// The first Produce whose clients retry CONCURRENT_TRANSACTIONS.
    private static final int PRODUCE_CONCURRENT_SINCE = 12;

    private TransactionErrors() {}

    static short code(Refusal why) {
        return switch (why) {
            case LOADING -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case NOT_LEADER, STORAGE -> Errors.NOT_COORDINATOR;
            case NOT_ENOUGH_REPLICAS, TIMED_OUT -> Errors.COORDINATOR_NOT_AVAILABLE;
            case TOO_LARGE -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /// Maps a failed partition verification to an error of Produce. Producers do not expect coordinator errors there,
    /// so transient ones become the retriable NOT_ENOUGH_REPLICAS.
    static short ofProduce(short verdict, int version) {
        return switch (verdict) {
            case Errors.PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case Errors.TRANSACTION_ABORTABLE ->
                    version >= PRODUCE_ABORTABLE_SINCE ? verdict : Errors.INVALID_TXN_STATE;
            case Errors.CONCURRENT_TRANSACTIONS ->
                    version >= PRODUCE_CONCURRENT_SINCE ? verdict : Errors.NOT_ENOUGH_REPLICAS;
            case Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR,
                    Errors.UNKNOWN_TOPIC_OR_PARTITION -> Errors.NOT_ENOUGH_REPLICAS;
            default -> verdict;
        };
    }

    /// Maps a failed partition verification to an error of TxnOffsetCommit. The transaction coordinator's errors must
    /// not make the producer look for another group coordinator.
    static short ofOffsets(short verdict, int version) {
        return switch (verdict) {
            case Errors.PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case Errors.TRANSACTION_ABORTABLE ->
                    version >= OFFSETS_ABORTABLE_SINCE ? verdict : Errors.INVALID_TXN_STATE;
            case Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR, Errors.UNKNOWN_TOPIC_OR_PARTITION ->
                    Errors.COORDINATOR_LOAD_IN_PROGRESS;
            default -> verdict;
        };
    }
}
