package moldau.streams.engine.run;

import moldau.base.World;

/// Ends a task's turn by the clock. The event loop keeps the time, so that a stream thread reads only a flag after each
/// record.
final class TurnTimer {

    static final long TURN_MS = 10;

    private final World world;
    private volatile boolean hasRung = true;

    TurnTimer(World world) {
        this.world = world;
    }

    /// Has the timer ring in [#TURN_MS] at the latest. A timer that still runs for an earlier turn stays as it is.
    void start() {
        if (!hasRung) return;
        hasRung = false;
        long atNanos = world.clock().nanosIn(TURN_MS);
        var loop = world.loops().data(0);
        loop.insist(() -> loop.at(atNanos, () -> hasRung = true));
    }

    boolean hasRung() {
        return hasRung;
    }
}
