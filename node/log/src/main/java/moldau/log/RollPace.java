package moldau.log;

/// Limits how many segments of one log directory roll by age in a second. The partitions of a topic have one age, so
/// thousands come due together, and each roll creates files and takes several fsyncs. On any thread.
public final class RollPace {
    /// One more roll is allowed after this time.
    public static final long PERIOD_MS = 20;
    /// So many may roll at once, which leaves a small topic with exactly the segments that Apache Kafka would give it.
    static final int BURST = 32;

    private long savedMs = BURST * PERIOD_MS;
    private long askedMs;

    /// @param nowMs wall clock, which may jump and differs a little between the callers
    /// @return whether one segment may roll now
    synchronized boolean take(long nowMs) {
        long passedMs = nowMs - askedMs;
        if (passedMs > 0 || passedMs < -BURST * PERIOD_MS) askedMs = nowMs;
        savedMs = Math.min(BURST * PERIOD_MS, savedMs + Math.max(0, passedMs));
        if (savedMs < PERIOD_MS) return false;
        savedMs -= PERIOD_MS;
        return true;
    }
}
