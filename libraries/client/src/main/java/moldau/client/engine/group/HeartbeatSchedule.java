package moldau.client.engine.group;

/// What a [HeartbeatSender] asks of a member's state machine. The machine's monitor guards it.
///
/// @param <Q> the heartbeat request of the group's protocol
public interface HeartbeatSchedule<Q> {
    /// Whether the coordinator has accepted the member.
    boolean isIn();

    /// When the next heartbeat is due; [Long#MAX_VALUE] if something else has to happen first.
    long dueMs();

    /// The heartbeat to send now; null if none is due.
    Q beat(long nowMs);

    /// No answer came to `request`.
    void failed(Q request, long nowMs);

    /// The program has not polled for too long.
    ///
    /// @return the request that leaves the group; null if the member is not in the group anyway
    Q expire();
}
