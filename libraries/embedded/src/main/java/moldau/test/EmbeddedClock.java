package moldau.test;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import moldau.base.Clock;
import moldau.base.Loop;

/// The clock of an embedded node between one start and stop. All threads see the test's wall-clock time. Monotonic time
/// jumps separately for the controller's event loop, so that skipping a week for retention neither expires the broker's
/// session nor causes an election.
final class EmbeddedClock implements Clock {
    /// The largest jump of monotonic time. It exceeds every timeout, and does not overflow as nanoseconds.
    private static final Duration LEAP_MAX = Duration.ofDays(366);

    private final LongSupplier dateAheadMs;
    private final AtomicLong dataAheadNanos = new AtomicLong();
    private final AtomicLong controllerAheadNanos = new AtomicLong();
    /// Null until there are loops.
    private volatile Loop controller;
    /// The time at which the timers of the data loops stand still; null while they run.
    private volatile Long heldNanos;

    EmbeddedClock(LongSupplier dateAheadMs) {
        this.dateAheadMs = dateAheadMs;
    }

    void controllerIs(Loop loop) {
        controller = loop;
    }

    @Override
    public long nowNanos() {
        return System.nanoTime() + (isOnController() ? controllerAheadNanos : dataAheadNanos).get();
    }

    private boolean isOnController() {
        Loop apart = controller;
        return apart != null && apart.isCurrent();
    }

    /// The clock by which the loops run their timers: this one, except between [#holdTimers] and [#releaseTimers].
    Clock ofTimers() {
        return new Clock() {
            @Override
            public long nowNanos() {
                // Read the time before `heldNanos`. Otherwise a loop could see a jump, but miss that its timers were
                // held before it.
                long nowNanos = EmbeddedClock.this.nowNanos();
                Long held = heldNanos;
                return held == null || isOnController() ? nowNanos : held;
            }

            @Override
            public long wallMs() {
                return EmbeddedClock.this.wallMs();
            }
        };
    }

    /// No timer of a data loop becomes due from now on. Requests are still served.
    void holdTimers() {
        heldNanos = nowNanos();
    }

    void releaseTimers() {
        heldNanos = null;
    }

    @Override
    public long wallMs() {
        return System.currentTimeMillis() + dateAheadMs.getAsLong();
    }

    void leap(Duration time) {
        dataAheadNanos.addAndGet((time.compareTo(LEAP_MAX) > 0 ? LEAP_MAX : time).toNanos());
    }

    /// Advances the controller's clock, and that of the data loops too, so that a deadline that they set for the
    /// controller is not already in its past.
    void leapWithController(Duration time) {
        leap(time);
        controllerAheadNanos.addAndGet(time.toNanos());
    }
}
