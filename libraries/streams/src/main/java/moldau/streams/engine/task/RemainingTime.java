package moldau.streams.engine.task;

/// Estimates the remaining time of a job from the rate at which its remaining work has shrunk.
public final class RemainingTime {
    /// The minimum measuring time for a meaningful estimate.
    private static final long SAMPLE_MS_MIN = 500;

    private long sinceMs;
    private long most = -1;

    /// @return the estimate; [RestoreStatus#UNKNOWN] at first, and while the remaining work does not shrink
    public long leftMs(long left, long nowMs) {
        if (left > most) {
            most = left;
            sinceMs = nowMs;
        }
        if (left == most || nowMs - sinceMs < SAMPLE_MS_MIN) return RestoreStatus.UNKNOWN;
        return (long) ((double) left / (most - left) * (nowMs - sinceMs));
    }
}
