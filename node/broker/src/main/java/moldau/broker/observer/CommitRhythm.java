package moldau.broker.observer;

/// Estimates how long a group usually waits between two commits for one partition. It errs on the long side, so that a
/// group that commits rarely is not taken for one that has stopped.
final class CommitRhythm {

    /// A longer gap is the pause of a quiet partition, or of a group that was not running.
    private static final long GAP_MS_MAX = 900_000;
    private static final long STEP_MS = 1_000;

    private final long firstMs;
    private long lastMs;
    private long intervalMs;

    CommitRhythm(long nowMs) {
        this.firstMs = nowMs;
        this.lastMs = nowMs;
    }

    void committed(long gapMs, long nowMs) {
        // The commits for many partitions that come together shorten the estimate only once.
        if (nowMs - lastMs >= STEP_MS) {
            intervalMs -= intervalMs / 8;
            lastMs = nowMs;
        }
        intervalMs = Math.max(intervalMs, Math.min(gapMs, GAP_MS_MAX));
    }

    long intervalMs() {
        return intervalMs;
    }

    /// Whether there were enough commits to trust the estimate.
    boolean isRegular() {
        return lastMs - firstMs >= 2 * Math.max(STEP_MS, intervalMs);
    }
}
