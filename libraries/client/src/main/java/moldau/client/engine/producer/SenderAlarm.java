package moldau.client.engine.producer;

import moldau.base.Loop;
import moldau.base.Saturating;
import moldau.base.Task;

/// When the loop next looks for something to do: at once, or at a time. Guarded by the [Accumulator]'s monitor.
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

    /// A bug in what follows an answer would end in a future that nobody looks at: the loop is to fail of it.
    Void raise(Throwable bug) {
        loop.insist(() -> {
            throw new IllegalStateException("the producer failed while handling a response", bug);
        });
        return null;
    }

    /// The loop is looking: what happens from now on needs another look.
    void awake() {
        isPosted = false;
    }

    /// Whether the loop looks again anyway within so long.
    boolean ringsWithin(long nanos, long nowNanos) {
        return timer != null && timerNanos - nowNanos > 0 && timerNanos - nowNanos <= nanos;
    }

    /// On the loop.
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
