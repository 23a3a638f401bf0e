package moldau.broker.connection;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import moldau.wire.message.Api;

/// Ends a connection whose credential was replaced, so that its client has to log in again. That client may well have
/// the right password, so it must lose no response: a producer without idempotence would write its batch twice.
///
/// Nor should it lose all its connections at once, which librdkafka reports as an outage, and at which `kcat` exits. So
/// nodes take turns by the wall clock, and each ends the connections for records a turn before the others.
///
/// ```text
///   NONE ──► GRACE ──► ACKNOWLEDGING ──► DRAINING ──► HALF_CLOSED ──► OVER
///              `──────────────────────────►´  `────────────────────────►´
/// ```
final class Dismissal {
    /// Lets a tool finish that has changed its own password.
    private static final long GRACE_MS_MIN = 2_000;
    /// Enough for a usual fetch to end, and for the next login.
    private static final long TURN_MS = 1_000;
    private static final int TURNS = 3;
    /// A fetch may wait for as long as its client likes, and must not get records that are written much later.
    private static final long DRAIN_NANOS_MAX = Duration.ofSeconds(3).toNanos();
    private static final long HALF_CLOSED_NANOS_MAX = Duration.ofSeconds(2).toNanos();
    private static final Set<Api> FOR_RECORDS = EnumSet.of(Api.PRODUCE, Api.FETCH, Api.SHARE_FETCH);
    /// All that a worker sends of its own accord. It asks for metadata and for its coordinator, and sends its metrics,
    /// over any connection, and that of its jobs is the last one that it has.
    private static final Set<Api> OF_WORKERS = EnumSet.of(Api.SHARE_FETCH, Api.SHARE_ACKNOWLEDGE,
            Api.SHARE_GROUP_HEARTBEAT, Api.METADATA, Api.FIND_COORDINATOR, Api.GET_TELEMETRY_SUBSCRIPTIONS,
            Api.PUSH_TELEMETRY, Api.SASL_HANDSHAKE, Api.SASL_AUTHENTICATE);

    enum Phase {
        NONE,
        /// Requests are still served, but a queue's worker gets no more jobs.
        GRACE,
        /// A worker may acknowledge the jobs that it has, which the end of its connection would give to others.
        ACKNOWLEDGING,
        /// No request starts, and the responses to earlier ones are still being sent.
        DRAINING,
        /// The client has been told of the end, and will repeat what gets no response. Only its writes with `acks=0`
        /// are still served, because it takes those for done.
        HALF_CLOSED,
        OVER
    }

    /// What a connection has under way.
    ///
    /// @param owesWrites whether it owes a response to a Produce request, which comes within that request's timeout
    /// @param owesOthers whether it owes another response, or has not sent all of one
    record Traffic(boolean owesWrites, boolean owesOthers) {}

    private Phase phase = Phase.NONE;
    private long sinceNanos;
    private long graceNanos;
    private boolean carriesRecords;
    private boolean holdsJobs;
    private boolean hasAcknowledged;
    private long locksEndNanos;

    boolean hasBegun() {
        return phase != Phase.NONE;
    }

    boolean isHalfClosed() {
        return phase == Phase.HALF_CLOSED;
    }

    void served(Api api) {
        if (!carriesRecords) carriesRecords = FOR_RECORDS.contains(api);
    }

    void begin(long nowNanos, long wallMs, int nodeId) {
        assert phase == Phase.NONE : phase;
        long untilTurnMs = Math.floorMod(nodeId * TURN_MS - (wallMs + GRACE_MS_MIN), TURNS * TURN_MS);
        graceNanos = Duration.ofMillis(GRACE_MS_MIN + untilTurnMs + (carriesRecords ? 0 : TURN_MS)).toNanos();
        enter(Phase.GRACE, nowNanos);
    }

    void holdsJobsUntil(long nanos) {
        holdsJobs = true;
        hasAcknowledged = false;
        locksEndNanos = nanos;
    }

    void acknowledgesJobs() {
        hasAcknowledged = true;
    }

    /// Apache's worker may go on fetching while it works, so a fetch alone does not show that it is done.
    void gotNoJobs() {
        if (hasAcknowledged) holdsJobs = false;
    }

    /// Whether a request may be read. The first one that may not holds up all later ones, so it ends the wait for them.
    boolean admits(short apiKey) {
        if (phase != Phase.ACKNOWLEDGING) return phase != Phase.DRAINING && phase != Phase.OVER;
        boolean isOfWorker = OF_WORKERS.stream().anyMatch(each -> each.key() == apiKey);
        holdsJobs &= isOfWorker;
        return isOfWorker;
    }

    /// Takes the next step if that is due, and returns the phase.
    Phase advance(long nowNanos, Traffic traffic) {
        long nanos = nowNanos - sinceNanos;
        boolean isWorking = holdsJobs && nowNanos - locksEndNanos < 0;
        Phase next = switch (phase) {
            case GRACE -> nanos < graceNanos ? phase : isWorking ? Phase.ACKNOWLEDGING : Phase.DRAINING;
            case ACKNOWLEDGING -> isWorking ? phase : Phase.DRAINING;
            case DRAINING -> {
                if (traffic.owesOthers) yield nanos < DRAIN_NANOS_MAX ? phase : Phase.OVER;
                yield traffic.owesWrites ? phase : Phase.HALF_CLOSED;
            }
            case HALF_CLOSED -> nanos < HALF_CLOSED_NANOS_MAX ? phase : Phase.OVER;
            case OVER -> phase;
            case NONE -> throw new AssertionError("the dismissal has not begun");
        };
        if (next != phase) enter(next, nowNanos);
        return phase;
    }

    private void enter(Phase next, long nowNanos) {
        phase = next;
        sinceNanos = nowNanos;
    }
}
