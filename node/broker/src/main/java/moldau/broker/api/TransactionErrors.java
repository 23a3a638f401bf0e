package moldau.broker.api;

import moldau.state.Refusal;
import moldau.wire.Errors;

/// What transactions call it when their coordinator gives no answer, or not the one hoped for.
final class TransactionErrors {
    /// The first Produce that knows TRANSACTION_ABORTABLE.
    private static final int PRODUCE_ABORTABLE_SINCE = 11;
    /// The same of TxnOffsetCommit.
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

    /// To a producer that wrote to a partition that takes no part (behaviour 67). It does not know of
    /// coordinators there: what may be otherwise in a moment is called a lack of replicas.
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

    /// To a producer that committed offsets: the coordinator it knows of is the group's, and is right.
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
