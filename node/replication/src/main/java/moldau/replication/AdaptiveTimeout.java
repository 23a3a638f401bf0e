package moldau.replication;

/// An adaptive timeout, derived from the recent response times of a healthy peer.
///
/// It tracks the worst recent delay and not an average, because pauses are rare and the timeout must outlast all of
/// them.
public final class AdaptiveTimeout {
    public static final long TIMEOUT_MS_MIN = 1_000;
    public static final long TIMEOUT_MS_MAX = 4_000;
    /// A process that has just started, or taken up a new duty, loads and compiles code. Its delays say nothing yet.
    public static final long WARM_UP_MS = 8_000;

    private static final double HALF_LIFE_MS = 60_000;
    private static final int MARGIN = 2;

    private long worstMs;
    private long worstAtMs;

    /// Records a response time. One far beyond the current timeout was a failure, and is ignored.
    public void saw(long delayMs, long nowMs) {
        if (delayMs * MARGIN <= TIMEOUT_MS_MIN) return;
        long patienceMs = patienceMs(nowMs);
        if (delayMs >= MARGIN * patienceMs || delayMs <= worstMs(nowMs)) return;
        worstMs = Math.min(delayMs, patienceMs);
        worstAtMs = nowMs;
    }

    public long patienceMs(long nowMs) {
        return Math.clamp(MARGIN * worstMs(nowMs), TIMEOUT_MS_MIN, TIMEOUT_MS_MAX);
    }

    private long worstMs(long nowMs) {
        return worstMs == 0 ? 0 : (long) (worstMs * StrictMath.pow(0.5, (nowMs - worstAtMs) / HALF_LIFE_MS));
    }
}
