package moldau.broker.connection;

import moldau.base.Loop;

/// How busy an event loop has been lately. The loop measures itself, and the other loops read the result.
final class LoopLoad {
    private static final int OVERLOADED_PERCENT = 90;
    private static final int RELAXED_PERCENT = 50;

    private final Loop loop;
    private long measuredNanos;
    private long busyNanos;
    private volatile int percent;

    LoopLoad(Loop loop, long nowNanos) {
        this.loop = loop;
        this.measuredNanos = nowNanos;
    }

    /// Measures the time since the previous call.
    void measure(long nowNanos) {
        long busyNow = loop.busyNanos();
        percent = (int) (100 * (busyNow - busyNanos) / Math.max(1, nowNanos - measuredNanos));
        busyNanos = busyNow;
        measuredNanos = nowNanos;
    }

    /// Whether this loop is overloaded while `other` has time to spare. Reading and writing a connection is then
    /// better done there, even if every request has to cross to this loop.
    boolean needsHelpOf(LoopLoad other) {
        return percent >= OVERLOADED_PERCENT && other.percent < RELAXED_PERCENT;
    }
}
