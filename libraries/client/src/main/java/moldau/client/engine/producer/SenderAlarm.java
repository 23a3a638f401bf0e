package moldau.client.engine.producer;

import moldau.base.Loop;
import moldau.base.Saturating;
import moldau.base.Task;

/// Schedules the sender's next run on the event loop, at once or by a timer. The [Accumulator]'s monitor guards it.
final class SenderAlarm {
    private static final long SOONEST_NANOS = 100_000;

    private final Loop loop;
    private final Task turn;
    private boolean isPosted;
    private Loop.Timer timer;
    private long timerNanos;

    SenderAlarm(Loop loop, Task turn) {
        this.loop = loop;
        this.turn = turn;
    }

    void wake() {
        if (isPosted) return;
        isPosted = true;
        loop.insist(turn);
    }

    /// Rethrows a response handler's unexpected exception on the event loop. It would otherwise be lost in a future
    /// that nobody reads.
    Void raise(Throwable bug) {
        loop.insist(() -> {
            throw new IllegalStateException("the producer failed while handling a response", bug);
        });
        return null;
    }

    /// Notes that the sender's run has begun, so that a later [#wake] schedules another.
    void awake() {
        isPosted = false;
    }

    /// Returns whether the timer already fires within `nanos`.
    boolean ringsWithin(long nanos, long nowNanos) {
        return timer != null && timerNanos - nowNanos > 0 && timerNanos - nowNanos <= nanos;
    }

    /// Sets the timer, unless it already fires earlier. It is called on the event loop.
    ///
    /// @param inNanos `Long.MAX_VALUE` for never
    void set(long inNanos, long nowNanos) {
        if (inNanos == Long.MAX_VALUE) return;
        long atNanos = Saturating.plus(nowNanos, Math.max(inNanos, SOONEST_NANOS));
        if (timer != null) {
            if (timerNanos - nowNanos > 0 && timerNanos - atNanos <= 0) return;
            timer.cancel();
        }
        timerNanos = atNanos;
        timer = loop.at(atNanos, turn);
    }
}
