package moldau.broker.connection;

import moldau.base.Loop;
import moldau.base.Task;

/// The time for which a throttled connection starts no request (KIP-219). The response has told the client how long to
/// wait, and this enforces it for clients that do not. On the connection's loop.
final class Mute {
    private final Task over;
    private Loop.Timer timer;
    private long untilNanos;
    /// The callback for the end of the current throttle, or null while the connection is not muted.
    private Task cause;

    /// @param over runs when the time has passed
    Mute(Task over) {
        this.over = over;
    }

    boolean isOn() {
        return cause != null;
    }

    /// Mutes the connection until `nanos`, unless it is already muted for longer.
    ///
    /// @param why runs when this throttle ends or is superseded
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

    /// Unmutes without running the `over` callback.
    void cancel() {
        if (!isOn()) return;
        timer.cancel();
        cause.run();
        cause = null;
    }
}
