package moldau.replication.isr;

/// Times how long one replica takes to store a write that somebody waits for. It times one write after the other, and
/// only when [CopyTimes] looks, so appends and fetches pay nothing for it.
final class CopyTime {
    /// Long before any clock's start, but far enough from the limit to be subtracted.
    static final long NEVER = Long.MIN_VALUE / 2;

    /// When the timed write was last found to be late.
    long lateMs = NEVER;
    /// When the follower was last found not to fetch although it lacked the timed write.
    long silentMs = NEVER;

    private long offset;
    private long sinceMs;
    private boolean isRunning;
    private boolean isLate;
    private long waitedMs;
    private long tookMs;
    private boolean hasFinishedInTime;

    /// Ends the timing if the replica has the write, and begins with the newest one.
    ///
    /// @param end of the replica's log
    /// @param awaitedOffset the end of the newest write that somebody waits for
    /// @param awaitedMs when that write was appended
    void look(long end, long awaitedOffset, long awaitedMs, long nowMs) {
        boolean finishes = isRunning && end >= offset;
        hasFinishedInTime = finishes && !isLate;
        if (finishes) {
            tookMs = waitedMs;
            isRunning = false;
        }
        if (!isRunning && awaitedOffset > offset) {
            offset = awaitedOffset;
            sinceMs = awaitedMs;
            isLate = false;
            isRunning = end < offset;
            if (!isRunning && !finishes) {
                tookMs = 0;
                hasFinishedInTime = true;
            }
        }
        waitedMs = isRunning ? nowMs - sinceMs : 0;
    }

    void late(long nowMs) {
        isLate = true;
        lateMs = nowMs;
    }

    /// Restarts the timing, because the delay so far was not the replica's fault.
    void restart(long nowMs) {
        sinceMs = nowMs;
        waitedMs = 0;
    }

    /// Stops timing, and ignores the writes up to `awaitedOffset`.
    void skip(long awaitedOffset) {
        offset = awaitedOffset;
        isRunning = false;
        hasFinishedInTime = false;
        waitedMs = 0;
        tookMs = 0;
    }

    boolean isRunning() {
        return isRunning;
    }

    /// How long the replica has lacked the timed write; 0 if it has all.
    long waitedMs() {
        return waitedMs;
    }

    /// Whether the latest [#look] found that the replica had stored a write without being late.
    boolean hasFinishedInTime() {
        return hasFinishedInTime;
    }

    /// How long the latest finished write took at least.
    long tookMs() {
        return tookMs;
    }

    /// How long a write takes this replica at present.
    long paceMs() {
        return Math.max(waitedMs, tookMs);
    }
}
