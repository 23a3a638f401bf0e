package moldau.broker.connection;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import moldau.wire.message.Api;

/// Ends a connection whose credential was replaced, so that its client has to log in again. That client may well have
/// the right password, so it must lose no response: a producer without idempotence would write its batch twice.
///
/// ```text
///   NONE ──► GRACE ──► ACKNOWLEDGING ──► DRAINING ──► OVER
///              `──────────────────────────►´
/// ```
final class Dismissal {
    /// Lets a tool finish that has changed its own password.
    private static final long GRACE_NANOS = Duration.ofSeconds(3).toNanos();
    /// A fetch may wait for as long as its client likes, and must not get records that are written much later.
    private static final long DRAIN_NANOS_MAX = Duration.ofSeconds(3).toNanos();
    /// Closing a socket with unread requests resets it, and a client may then drop responses that it has not read yet.
    private static final long LINGER_NANOS = Duration.ofMillis(200).toNanos();
    /// Clients refresh their metadata over any connection.
    private static final Set<Api> OF_WORKERS = EnumSet.of(Api.SHARE_FETCH, Api.SHARE_ACKNOWLEDGE, Api.METADATA);

    enum Phase {
        NONE,
        /// Requests are still served, but a queue's worker gets no more jobs.
        GRACE,
        /// A worker may acknowledge the jobs that it has, which the end of its connection would give to others.
        ACKNOWLEDGING,
        /// No request starts, and the responses to earlier ones are still being sent.
        DRAINING,
        OVER
    }

    /// What a connection has under way.
    ///
    /// @param owesWrites whether it owes a response to a Produce request, which comes within that request's timeout
    /// @param owesOthers whether it owes another response, or has not sent all of one
    /// @param silentNanos for how long no bytes have come or gone
    record Traffic(boolean owesWrites, boolean owesOthers, long silentNanos) {}

    private Phase phase = Phase.NONE;
    private long sinceNanos;
    private boolean holdsJobs;
    private long locksEndNanos;

    boolean hasBegun() {
        return phase != Phase.NONE;
    }

    void begin(long nowNanos) {
        assert phase == Phase.NONE : phase;
        enter(Phase.GRACE, nowNanos);
    }

    void holdsJobsUntil(long nanos) {
        holdsJobs = true;
        locksEndNanos = nanos;
    }

    void holdsNoJobs() {
        holdsJobs = false;
    }

    /// Whether a request may start. The first one that may not holds up all later ones, so it ends the wait for them.
    boolean admits(short apiKey) {
        if (phase != Phase.ACKNOWLEDGING) return phase.compareTo(Phase.DRAINING) < 0;
        boolean isOfWorker = OF_WORKERS.stream().anyMatch(each -> each.key() == apiKey);
        holdsJobs &= isOfWorker;
        return isOfWorker;
    }

    /// Takes the next step if that is due, and returns the phase.
    Phase advance(long nowNanos, Traffic traffic) {
        long nanos = nowNanos - sinceNanos;
        boolean isWorking = holdsJobs && nowNanos - locksEndNanos < 0;
        boolean isDrained = traffic.owesOthers ? nanos >= DRAIN_NANOS_MAX
                : !traffic.owesWrites && (traffic.silentNanos >= LINGER_NANOS || nanos >= DRAIN_NANOS_MAX);
        Phase next = switch (phase) {
            case GRACE -> nanos < GRACE_NANOS ? phase : isWorking ? Phase.ACKNOWLEDGING : Phase.DRAINING;
            case ACKNOWLEDGING -> isWorking ? phase : Phase.DRAINING;
            case DRAINING -> isDrained ? Phase.OVER : phase;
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
