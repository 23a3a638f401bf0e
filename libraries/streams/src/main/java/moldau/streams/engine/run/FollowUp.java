package moldau.streams.engine.run;

import java.util.function.BooleanSupplier;
import moldau.streams.engine.group.ThreadAssignment;

/// When a thread asks for the next rebalance, while tasks wait to come to its instance until their state has: at the
/// time that the leader named, or as soon as the state is here.
final class FollowUp {
    /// After it said that its copies are ready and still did not get their tasks, an instance says so again: the
    /// leader may have found them behind just then. The first time after so long, then after twice that.
    private static final long SAY_AGAIN_MS = 1_000;
    /// A member that has not fetched its assignment when the next rebalance begins never hears what to let go of.
    private static final long AT_ONCE_MS = 250;

    private long rejoinAtMs = ThreadAssignment.NEVER;
    private long notBeforeMs;
    private boolean hasSaidReady;
    private long sayAgainAtMs = ThreadAssignment.NEVER;
    private long sayAgainAfterMs = SAY_AGAIN_MS;

    void assigned(long nextRebalanceMs, long wallMs) {
        rejoinAtMs = nextRebalanceMs;
        notBeforeMs = wallMs + AT_ONCE_MS;
        if (rejoinAtMs == ThreadAssignment.NEVER) {
            sayAgainAtMs = ThreadAssignment.NEVER;
            sayAgainAfterMs = SAY_AGAIN_MS;
        } else if (hasSaidReady) {
            sayAgainAtMs = wallMs + sayAgainAfterMs;
            sayAgainAfterMs *= 2;
        }
        hasSaidReady = false;
    }

    /// Says yes once for each assignment, at most.
    boolean isDue(long wallMs, BooleanSupplier haveCopiesCaughtUp) {
        if (rejoinAtMs == ThreadAssignment.NEVER || wallMs < notBeforeMs) return false;
        boolean isReady = haveCopiesCaughtUp.getAsBoolean() || wallMs >= sayAgainAtMs;
        if (!isReady && wallMs < rejoinAtMs) return false;
        hasSaidReady = isReady;
        rejoinAtMs = ThreadAssignment.NEVER;
        return true;
    }
}
