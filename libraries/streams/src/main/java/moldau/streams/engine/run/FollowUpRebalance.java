package moldau.streams.engine.run;

import java.util.function.BooleanSupplier;
import moldau.streams.engine.group.ThreadAssignment;

/// Decides when a thread triggers a follow-up rebalance while its instance warms up tasks: at the time that the leader
/// set, or as soon as the standby state has caught up.
final class FollowUpRebalance {
    /// The initial backoff before an instance reports again that its standbys are ready, if it did not get their tasks.
    /// The leader may have seen them lagging at that moment. The backoff doubles each time.
    private static final long INITIAL_BACKOFF_MS = 1_000;
    /// The minimum delay of a follow-up rebalance. A member that has not received its assignment when the next
    /// rebalance begins would never learn which tasks to revoke.
    private static final long AT_ONCE_MS = 250;

    private long rejoinAtMs = ThreadAssignment.NEVER;
    private long notBeforeMs;
    private boolean hasReportedReady;
    private long nextReportMs = ThreadAssignment.NEVER;
    private long reportBackoffMs = INITIAL_BACKOFF_MS;

    void assigned(long nextRebalanceMs, long wallMs) {
        rejoinAtMs = nextRebalanceMs;
        notBeforeMs = wallMs + AT_ONCE_MS;
        if (rejoinAtMs == ThreadAssignment.NEVER) {
            nextReportMs = ThreadAssignment.NEVER;
            reportBackoffMs = INITIAL_BACKOFF_MS;
        } else if (hasReportedReady) {
            nextReportMs = wallMs + reportBackoffMs;
            reportBackoffMs *= 2;
        }
        hasReportedReady = false;
    }

    /// Whether to trigger the follow-up rebalance now. Returns true at most once per assignment.
    boolean isDue(long wallMs, BooleanSupplier haveStandbysCaughtUp) {
        if (rejoinAtMs == ThreadAssignment.NEVER || wallMs < notBeforeMs) return false;
        boolean isReady = haveStandbysCaughtUp.getAsBoolean() || wallMs >= nextReportMs;
        if (!isReady && wallMs < rejoinAtMs) return false;
        hasReportedReady = isReady;
        rejoinAtMs = ThreadAssignment.NEVER;
        return true;
    }
}
