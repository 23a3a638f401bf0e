package moldau.streams.query;

import java.util.List;
import moldau.streams.processor.StateStore;

/// The result of a query in one partition, or the reason why it failed.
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

    /// Creates the failure of a store that has not reached the position bound.
    ///
    /// @param partition null if the store has no partition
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

    /// Returns the steps that the query took, if the request asked for them.
    List<String> getExecutionInfo();

    /// Returns the store's position at the time of the query.
    Position getPosition();

    /// Says why the query failed.
    ///
    /// @throws IllegalArgumentException if it succeeded
    FailureReason getFailureReason();

    /// Says why the query failed.
    ///
    /// @throws IllegalArgumentException if it succeeded
    String getFailureMessage();

    /// Returns the result.
    ///
    /// @throws IllegalArgumentException if the query failed
    R getResult();
}
