package moldau.streams.query;

/// Why a partition did not answer a query.
public enum FailureReason {
    /// The store does not know this kind of query.
    UNKNOWN_QUERY_TYPE,
    /// Only a standby copy is here, and the active one was asked for.
    NOT_ACTIVE,
    /// The store has not yet read as far as the bound says.
    NOT_UP_TO_BOUND,
    /// The partition is not on this instance, or not open here yet.
    NOT_PRESENT,
    /// The store has no such partition.
    DOES_NOT_EXIST,
    /// The store threw an exception.
    STORE_EXCEPTION
}
