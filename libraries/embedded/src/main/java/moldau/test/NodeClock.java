package moldau.test;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/// The time of a node in a test. It runs as the machine's does, from wherever the test puts it; clients keep the
/// machine's.
///
/// When it leaps ahead, all that would have fallen due meanwhile does so at once: retention and compaction, the ends of
/// transactions, of silent members' sessions and of locks on records. The nodes do not miss each other, and a member
/// that goes on sending heartbeats stays in its group.
public final class NodeClock {
    private final Supplier<List<NodeLife>> running;
    private volatile long aheadMs;

    NodeClock(Supplier<List<NodeLife>> running) {
        this.running = running;
    }

    public Instant now() {
        return Instant.ofEpochMilli(System.currentTimeMillis() + aheadMs);
    }

    /// Lets `time` pass. What fell due has begun when this returns; what it has to write or delete may take a moment.
    /// It waits for the next heartbeat of each group member, up to `heartbeat.interval.ms` in a classic group.
    public synchronized void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the clock cannot advance by a negative time: use set(...) to go back");
        }
        aheadMs = Math.addExact(aheadMs, time.toMillis());
        List<NodeLife> lives = running.get();
        try {
            for (NodeLife each : lives) each.leap(time);
            long leaptNanos = System.nanoTime();
            for (NodeLife each : lives) each.catchUp(leaptNanos);
        } finally {
            lives.forEach(NodeLife::releaseTimers);
        }
    }

    /// Puts the clock to `time`. Forwards that is [#advance]; backwards only the date changes, and no deadline moves.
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
