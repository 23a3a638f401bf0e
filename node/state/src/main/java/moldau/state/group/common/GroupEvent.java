package moldau.state.group.common;

/// What a group coordinator counts for the metrics.
public enum GroupEvent {
    OFFSET_COMMITTED,
    OFFSET_EXPIRED,
    /// An offset was deleted by a request, with its group, or with its topic.
    OFFSET_DELETED,
    CLASSIC_REBALANCE,
    CONSUMER_REBALANCE,
    STREAMS_REBALANCE,
    /// A member was removed before its session had ended, because its connection had closed.
    MEMBER_DISCONNECTED
}
