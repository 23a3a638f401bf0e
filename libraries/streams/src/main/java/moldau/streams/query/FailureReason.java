package moldau.streams.query;

/// Why a partition did not answer a query.
public enum FailureReason {
    /// The store does not support this type of query.
    UNKNOWN_QUERY_TYPE,
    /// The query requires the active task, and this instance has only a standby replica.
    NOT_ACTIVE,
    /// The store has not reached the query's position bound yet.
    NOT_UP_TO_BOUND,
    /// The partition is not on this instance, or not open here yet.
    NOT_PRESENT,
    /// The store has no such partition.
    DOES_NOT_EXIST,
    /// The store threw an exception.
    STORE_EXCEPTION
}
