package moldau.broker.connection;

/// How far a connection has come in moving to another event loop.
///
/// ```text
///   STAYING ──begin──► DRAINING ──schedule──► SCHEDULED ──finish──► STAYING
///                         ▲                       │
///                         └─────keepDraining──────┘
/// ```
final class LoopMigration {
    /// A connection that an overloaded loop has sent back does not move again for this long.
    private static final long SENT_BACK_NANOS = 60_000_000_000L;

    private State state = State.STAYING;
    /// Null in the state `STAYING`.
    private ClientConnections destination;
    private long staysUntilNanos;

    private enum State {
        STAYING,
        /// No request starts, and the responses to earlier ones are still being sent.
        DRAINING,
        /// The connection tries to move at the end of this turn.
        SCHEDULED
    }

    LoopMigration(long nowNanos) {
        this.staysUntilNanos = nowNanos;
    }

    boolean isUnderWay() {
        return state != State.STAYING;
    }

    boolean isDraining() {
        return state == State.DRAINING;
    }

    boolean mayBegin(long nowNanos) {
        return state == State.STAYING && nowNanos - staysUntilNanos >= 0;
    }

    void begin(ClientConnections to) {
        transition(State.STAYING, State.DRAINING);
        destination = to;
    }

    /// Begins a move to the loop that accepted the connection, or redirects the move that is under way.
    void sendBack(ClientConnections first, long nowNanos) {
        staysUntilNanos = nowNanos + SENT_BACK_NANOS;
        if (isUnderWay()) destination = first;
        else begin(first);
    }

    void schedule() {
        transition(State.DRAINING, State.SCHEDULED);
    }

    void keepDraining() {
        transition(State.SCHEDULED, State.DRAINING);
    }

    /// Returns the destination. The caller either moves the connection there now, or gives up the move.
    ClientConnections finish() {
        transition(State.SCHEDULED, State.STAYING);
        ClientConnections to = destination;
        destination = null;
        return to;
    }

    private void transition(State from, State to) {
        assert state == from : state + " to " + to;
        state = to;
    }
}
