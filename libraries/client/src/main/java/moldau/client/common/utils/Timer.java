package moldau.client.common.utils;

/// A timeout that several steps share. It reads its clock only when it is updated, and never moves back.
public class Timer {
    private final Time time;
    private long startMs;
    private long nowMs;
    private long deadlineMs;
    private long timeoutMs;

    Timer(Time time, long timeoutMs) {
        this.time = time;
        updateAndReset(timeoutMs);
    }

    public boolean isExpired() {
        return nowMs >= deadlineMs;
    }

    /// How long ago it expired; 0 if it has not.
    public long isExpiredBy() {
        return Math.max(0, nowMs - deadlineMs);
    }

    public boolean notExpired() {
        return !isExpired();
    }

    public void updateAndReset(long timeoutMs) {
        update();
        reset(timeoutMs);
    }

    /// Restarts the timer from the time of its last update.
    public void reset(long timeoutMs) {
        if (timeoutMs < 0) throw new IllegalArgumentException("A timeout must be 0 or more, not " + timeoutMs + ".");
        this.timeoutMs = timeoutMs;
        startMs = nowMs;
        deadlineMs = nowMs > Long.MAX_VALUE - timeoutMs ? Long.MAX_VALUE : nowMs + timeoutMs;
    }

    public void resetDeadline(long deadlineMs) {
        if (deadlineMs < 0) throw new IllegalArgumentException("A deadline must be 0 or more, not " + deadlineMs + ".");
        this.deadlineMs = deadlineMs;
        startMs = nowMs;
        timeoutMs = remainingMs();
    }

    public void update() {
        update(time.milliseconds());
    }

    public void update(long currentTimeMs) {
        nowMs = Math.max(nowMs, currentTimeMs);
    }

    public long remainingMs() {
        return Math.max(0, deadlineMs - nowMs);
    }

    public long currentTimeMs() {
        return nowMs;
    }

    public long elapsedMs() {
        return nowMs - startMs;
    }

    public long timeoutMs() {
        return timeoutMs;
    }

    /// Sleeps, but not past the deadline.
    public void sleep(long durationMs) {
        time.sleep(Math.min(durationMs, remainingMs()));
        update();
    }
}
