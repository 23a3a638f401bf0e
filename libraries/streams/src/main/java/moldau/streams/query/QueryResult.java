package moldau.streams.query;

import java.util.List;
import moldau.streams.processor.StateStore;

/// One partition's answer: a result or a reason why there is none.
public interface QueryResult<R> {
    static <R> QueryResult<R> forResult(R result) {
        return new Answer<>(result, null, null);
    }

    static <R> QueryResult<R> forFailure(FailureReason failureReason, String failureMessage) {
        return new Answer<>(null, failureReason, failureMessage);
    }

    static <R> QueryResult<R> forUnknownQueryType(Query<R> query, StateStore store) {
        return forFailure(FailureReason.UNKNOWN_QUERY_TYPE, store.getClass().getName() + " does not support "
                + query.getClass().getName() + ". Use a query that fits this type of store.");
    }

    /// @param partition null if the store has none
    static <R> QueryResult<R> notUpToBound(
            Position currentPosition, PositionBound positionBound, Integer partition) {
        String where = partition == null ? "The store" : "For store partition " + partition + ",";
        return forFailure(FailureReason.NOT_UP_TO_BOUND, where + " the store has reached position " + currentPosition
                + ", but the query needs " + positionBound + ". Try again later.");
    }

    void addExecutionInfo(String message);

    void setPosition(Position position);

    boolean isSuccess();

    boolean isFailure();

    /// What was done to find the answer, if the query asked for that.
    List<String> getExecutionInfo();

    /// How far the store was when it answered.
    Position getPosition();

    /// @throws IllegalArgumentException if there is a result
    FailureReason getFailureReason();

    /// @throws IllegalArgumentException if there is a result
    String getFailureMessage();

    /// @throws IllegalArgumentException if there is none
    R getResult();
}
