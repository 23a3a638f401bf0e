package moldau.client.engine.group;

import moldau.wire.Errors;

/// The state machine of a classic group's member. It takes responses and timer ticks, and returns the next step. It
/// does no I/O.
///
/// ```
///   OUT --find--> OUT --join--> JOINING --sync--> SYNCING --assigned--> IN
///    ^                             |                  |                  |
///    +------- refused, disconnected, generation gone -+--- heartbeat ----+
/// ```
///
/// After REBALANCE_IN_PROGRESS the member keeps sending heartbeats until it rejoins, so that its session stays alive
/// while the program still processes records.
final class ClassicMembership {
    private static final int NO_GENERATION = -1;

    enum State {
        OUT,
        JOINING,
        SYNCING,
        IN
    }

    /// What to do next.
    sealed interface Step {
        enum Plain implements Step {
            NOTHING,
            FIND_COORDINATOR,
            /// Revoke partitions as the rebalance protocol requires, and send JoinGroup.
            JOIN,
            /// Send SyncGroup, after computing the assignment if this member is the leader.
            SYNC,
            /// Apply the assignment from the SyncGroup response.
            TAKE,
            HEARTBEAT,
            LEAVE,
            /// Drop all partitions as lost, because other members may own them.
            LOSE
        }

        /// Report an error that is not retriable.
        record Fail(short code) implements Step {}
    }

    private final int heartbeatMs;
    private final int pollMsMax;
    private final long backoffMs;
    private State state = State.OUT;
    private String memberId = "";
    private int generation = NO_GENERATION;
    private boolean coordinatorKnown;
    private boolean finding;
    private boolean beating;
    private long beatAtMs;
    private long notBeforeMs;

    /// @param pollMsMax a member that does not poll for so long leaves
    ClassicMembership(int heartbeatMs, int pollMsMax, long backoffMs) {
        assert heartbeatMs > 0 : heartbeatMs;
        assert pollMsMax > 0 : pollMsMax;
        this.heartbeatMs = heartbeatMs;
        this.pollMsMax = pollMsMax;
        this.backoffMs = backoffMs;
    }

    State state() {
        return state;
    }

    String memberId() {
        return memberId;
    }

    int generation() {
        return generation;
    }

    /// Whether the next poll joins.
    boolean isToJoin(long nowMs) {
        return state == State.OUT && coordinatorKnown && !finding && nowMs >= notBeforeMs;
    }

    /// Returns the next step. It is called on every poll.
    ///
    /// @param wantsIn false to find the coordinator without joining
    Step polled(long nowMs, boolean wantsIn) {
        if (finding || nowMs < notBeforeMs) return Step.Plain.NOTHING;
        if (!coordinatorKnown) {
            finding = true;
            return Step.Plain.FIND_COORDINATOR;
        }
        if (!wantsIn || state != State.OUT) return Step.Plain.NOTHING;
        state = State.JOINING;
        return Step.Plain.JOIN;
    }

    void coordinatorFound(boolean found, long nowMs) {
        finding = false;
        coordinatorKnown = found;
        if (!found) notBeforeMs = nowMs + backoffMs;
    }

    /// The connection broke, or the broker no longer coordinates the group.
    void coordinatorLost() {
        coordinatorKnown = false;
        beating = false;
        // A coordinator that has seen the connection close does not wait long for the next heartbeat.
        beatAtMs = Long.MIN_VALUE;
        if (state != State.IN) state = State.OUT;
    }

    /// Handles a JoinGroup response.
    ///
    /// @param memberId the id from the coordinator, which also comes with MEMBER_ID_REQUIRED (KIP-394)
    Step joined(short error, String memberId, int generation, long nowMs) {
        if (state != State.JOINING) return Step.Plain.NOTHING;
        switch (error) {
            case Errors.NONE -> {
                this.memberId = memberId;
                this.generation = generation;
                state = State.SYNCING;
                return Step.Plain.SYNC;
            }
            case Errors.MEMBER_ID_REQUIRED -> {
                this.memberId = memberId;
                return Step.Plain.JOIN;
            }
            default -> {
                return refused(error, nowMs);
            }
        }
    }

    Step synced(short error, long nowMs) {
        if (state != State.SYNCING) return Step.Plain.NOTHING;
        if (error != Errors.NONE) return refused(error, nowMs);
        state = State.IN;
        beatAtMs = nowMs + heartbeatMs;
        return Step.Plain.TAKE;
    }

    /// Returns the next step. A timer calls this, also while the program processes records.
    Step ticked(long nowMs, long lastPollMs) {
        if (generation == NO_GENERATION || state == State.JOINING) return Step.Plain.NOTHING;
        // If the coordinator moves between polls, the new one needs a heartbeat before the session expires. The poll
        // timeout is not checked meanwhile, because there is no coordinator to send LeaveGroup to.
        if (!coordinatorKnown) return polled(nowMs, false);
        if (nowMs - lastPollMs > pollMsMax) {
            state = State.OUT;
            return Step.Plain.LEAVE;
        }
        if (beating || nowMs < beatAtMs) return Step.Plain.NOTHING;
        beating = true;
        beatAtMs = nowMs + heartbeatMs;
        return Step.Plain.HEARTBEAT;
    }

    /// When the next heartbeat is due.
    long beatAtMs() {
        return beatAtMs;
    }

    /// Handles the response to a heartbeat that was sent in `generation`.
    Step beaten(short error, int generation, long nowMs) {
        beating = false;
        // During a rebalance the next poll may be far off, and only the new coordinator can keep the session alive.
        if (state != State.IN && CoordinatorFinder.hasMoved(error)) coordinatorKnown = false;
        return told(error, generation, nowMs);
    }

    /// The coordinator has answered a heartbeat or a commit of that generation.
    Step told(short error, int generation, long nowMs) {
        if (error == Errors.NONE || generation != this.generation) return Step.Plain.NOTHING;
        // An error that arrives while rejoining concerns the old generation, so it is ignored.
        if (state != State.IN) return Step.Plain.NOTHING;
        return refused(error, nowMs);
    }

    /// Makes the member rejoin, for example because its subscription or the metadata has changed.
    void rejoin() {
        if (state == State.IN) state = State.OUT;
    }

    /// Abandons a join that has failed on the client's side. The member joins again after a backoff.
    void abandon(long nowMs) {
        state = State.OUT;
        notBeforeMs = nowMs + backoffMs;
    }

    /// Resets the membership after the member has left the group voluntarily.
    void left() {
        state = State.OUT;
        generation = NO_GENERATION;
        memberId = "";
    }

    private Step refused(short error, long nowMs) {
        State before = state;
        state = State.OUT;
        return switch (error) {
            case Errors.REBALANCE_IN_PROGRESS -> Step.Plain.NOTHING;
            case Errors.UNKNOWN_MEMBER_ID, Errors.ILLEGAL_GENERATION -> {
                generation = NO_GENERATION;
                if (error == Errors.UNKNOWN_MEMBER_ID) memberId = "";
                yield Step.Plain.LOSE;
            }
            case Errors.NOT_COORDINATOR, Errors.COORDINATOR_NOT_AVAILABLE -> {
                state = before == State.IN ? State.IN : State.OUT;
                coordinatorKnown = false;
                notBeforeMs = nowMs + backoffMs;
                yield Step.Plain.NOTHING;
            }
            case Errors.COORDINATOR_LOAD_IN_PROGRESS -> {
                state = before == State.IN ? State.IN : State.OUT;
                notBeforeMs = nowMs + backoffMs;
                yield Step.Plain.NOTHING;
            }
            default -> {
                notBeforeMs = nowMs + backoffMs;
                yield new Step.Fail(error);
            }
        };
    }
}
