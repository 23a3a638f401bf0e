package moldau.test;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import moldau.base.Clock;
import moldau.base.Loop;

/// The clock of one life of a node. The date is the test's everywhere. Deadlines leap apart for the controller's loop
/// and for all else: a week that passes for retention must not end the broker's session, or have voters elect anew.
final class LifeClock implements Clock {
    /// Longer than anything is waited for, and short enough for nanoseconds to be counted.
    private static final Duration LEAP_MAX = Duration.ofDays(366);

    private final LongSupplier dateAheadMs;
    private final AtomicLong dataAheadNanos = new AtomicLong();
    private final AtomicLong controllerAheadNanos = new AtomicLong();
    /// Null until there are loops.
    private volatile Loop controller;
    /// The time at which the timers of the data loops stand still; null while they run.
    private volatile Long heldNanos;

    LifeClock(LongSupplier dateAheadMs) {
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
                // In this order, so that a loop cannot see a leap and miss that its timers were held before the leap.
                long nowNanos = LifeClock.this.nowNanos();
                Long held = heldNanos;
                return held == null || isOnController() ? nowNanos : held;
            }

            @Override
            public long wallMs() {
                return LifeClock.this.wallMs();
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

    /// Data loops leap along: a deadline that they set for the controller's must not lie in its past.
    void leapWithController(Duration time) {
        leap(time);
        controllerAheadNanos.addAndGet(time.toNanos());
    }
}
