package moldau.broker.connection;

import moldau.base.Loop;
import moldau.base.Task;

/// The time for which a connection that is over a quota starts no request (KIP-219). Its client has had its answer
/// and was told how long; this is for those who do not listen. On the connection's loop.
final class Mute {
    private final Task over;
    private Loop.Timer timer;
    private long untilNanos;
    /// Null while it is off.
    private Task cause;

    /// @param over runs when the time has passed
    Mute(Task over) {
        this.over = over;
    }

    boolean isOn() {
        return cause != null;
    }

    /// Of two times the one that ends later holds.
    ///
    /// @param why runs when this time no longer holds
    void until(long nanos, Task why, Loop loop) {
        if (isOn() && nanos - untilNanos <= 0) {
            why.run();
            return;
        }
        cancel();
        cause = why;
        untilNanos = nanos;
        timer = loop.at(nanos, () -> {
            cancel();
            over.run();
        });
    }

    /// Ends it without a word.
    void cancel() {
        if (!isOn()) return;
        timer.cancel();
        cause.run();
        cause = null;
    }
}
