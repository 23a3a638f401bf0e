package moldau.broker.mirror;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import moldau.base.Clock;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;

/// When one [CopyStep] of a mirror runs, and how far behind the source it is. It has at most one run at a time.
final class StepSchedule {
    private static final long NEVER = Long.MIN_VALUE;

    private final Clock clock;
    private final long pauseMs;
    private CompletableFuture<Void> run = LoopFutures.done();
    /// The mirror as it was when the last run began.
    private MirrorDefinition begunFor;
    private boolean hasSucceeded;
    private long dueMs;
    /// When the last run that succeeded began. All that the source had then is copied.
    private long levelMs = NEVER;

    StepSchedule(Clock clock, long pauseMs) {
        this.clock = clock;
        this.pauseMs = pauseMs;
    }

    /// A change of the mirror ends the pause. So does a failure during a promotion, when applications are stopped.
    boolean isDue(MirrorDefinition mirror) {
        return run.isDone() && (!mirror.equals(begunFor) || clock.nowMs() >= dueMs
                || !hasSucceeded && mirror.phase() == MirrorPhase.PROMOTING);
    }

    /// The pause counts from the end of a run, or a slow step would never rest, and never be [#isLevel].
    ///
    /// @param work tells whether it has succeeded
    void begin(MirrorDefinition mirror, Supplier<CompletableFuture<Boolean>> work) {
        assert run.isDone() : "a step of " + mirror.name() + " would run twice at once";
        long beganMs = clock.nowMs();
        begunFor = mirror;
        hasSucceeded = false;
        run = work.get().thenAccept(isSuccess -> {
            hasSucceeded = isSuccess;
            if (isSuccess) levelMs = beganMs;
            dueMs = clock.nowMs() + pauseMs;
        });
    }

    /// Returns the last run, which may be under way.
    CompletableFuture<Void> run() {
        return run;
    }

    /// Whether the step rests after a successful run that began since the mirror's last change. A promotion changes the
    /// mirror once the source stands still, so every step has then seen the source's final state.
    boolean isLevel(MirrorDefinition mirror) {
        return hasSucceeded && mirror.equals(begunFor);
    }

    /// @return -1 until a run has succeeded
    long lagMs() {
        return levelMs == NEVER ? -1 : clock.nowMs() - levelMs;
    }
}
