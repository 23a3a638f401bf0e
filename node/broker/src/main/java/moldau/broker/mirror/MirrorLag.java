package moldau.broker.mirror;

/// How far one mirrored partition is behind its source, in time. The clocks of the two clusters and the timestamps of
/// producers need not agree, so it is measured by when the source reported an end that has been reached since.
final class MirrorLag {
    private static final long NEVER = Long.MIN_VALUE;
    /// A quiet source answers a fetch well within this time.
    private static final long QUIET_MS = 1_500;

    private long sourceEnd = -1;
    private long lastResponseMs = NEVER;
    /// The oldest end that has not been reached, and when the source reported it.
    private long goal = -1;
    private long goalMs;
    private long levelMs = NEVER;

    void heard(long highWatermark, long nowMs) {
        assert nowMs >= lastResponseMs : nowMs + " is before " + lastResponseMs;
        sourceEnd = highWatermark;
        lastResponseMs = nowMs;
        if (goal >= 0) return;
        goal = highWatermark;
        goalMs = nowMs;
    }

    /// This partition has committed everything below `end`.
    void reached(long end) {
        if (goal < 0 || end < goal) return;
        levelMs = end >= sourceEnd ? lastResponseMs : goalMs;
        goal = end >= sourceEnd ? -1 : sourceEnd;
        goalMs = lastResponseMs;
    }

    long sourceEnd() {
        return sourceEnd;
    }

    long responseAgeMs(long nowMs) {
        return lastResponseMs == NEVER ? -1 : nowMs - lastResponseMs;
    }

    /// Returns how long ago this partition had all that the source had; -1 if it has not since its leader began.
    long levelMsAgo(long nowMs) {
        return levelMs == NEVER ? -1 : nowMs - levelMs;
    }

    boolean isLevel(long end, long nowMs) {
        return lastResponseMs != NEVER && end >= sourceEnd && nowMs - lastResponseMs <= QUIET_MS;
    }
}
