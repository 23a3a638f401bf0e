package moldau.test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/// The clock of an embedded node. A test can move it, and it then keeps running. Clients keep the machine's time.
///
/// When the clock jumps ahead, everything that became due happens at once. Retention and compaction run, and
/// transactions, record locks and the sessions of silent members time out. Brokers keep their sessions, and so do group
/// members that keep sending heartbeats.
public final class NodeClock {
    private final Supplier<List<StartedNode>> running;
    private volatile long aheadMs;

    NodeClock(Supplier<List<StartedNode>> running) {
        this.running = running;
    }

    public Instant now() {
        return Instant.ofEpochMilli(System.currentTimeMillis() + aheadMs);
    }

    /// Moves the clock forward. Work that became due has started when this method returns, but writing and deleting can
    /// take a moment longer. It waits for the next heartbeat of each group member, which takes up to
    /// `heartbeat.interval.ms` in a classic group.
    public synchronized void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the clock cannot advance by a negative time: use set(...) to go back");
        }
        aheadMs = Math.addExact(aheadMs, time.toMillis());
        List<StartedNode> lives = running.get();
        try {
            for (StartedNode each : lives) each.leap(time);
            long leaptNanos = System.nanoTime();
            for (StartedNode each : lives) each.catchUp(leaptNanos);
        } finally {
            lives.forEach(StartedNode::releaseTimers);
        }
    }

    /// Sets the clock. Setting it forward is the same as [#advance]. Setting it back changes the date, but moves no
    /// deadline.
    public synchronized void set(Instant time) {
        if (time.isBefore(Instant.EPOCH)) throw new IllegalArgumentException("the time cannot be before 1970: " + time);
        Duration step = Duration.between(now(), time);
        if (step.isNegative()) aheadMs += step.toMillis();
        else advance(step);
    }

    long aheadMs() {
        return aheadMs;
    }
}
