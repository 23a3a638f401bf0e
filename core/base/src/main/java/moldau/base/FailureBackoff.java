package moldau.base;

/// How long a job waits after it has failed: twice as long each time, up to a limit. One thread uses it at a time.
public final class FailureBackoff {
    private static final long FIRST_MS = 1_000;
    private static final long LONGEST_MS = 600_000;

    private int failures;

    /// Notes a failure, and returns the milliseconds to wait before the next attempt.
    public long failed() {
        if (failures < Integer.MAX_VALUE) failures++;
        return Math.min(LONGEST_MS, FIRST_MS << Math.min(failures - 1, Integer.SIZE));
    }

    /// The next failure counts as the first.
    public void succeeded() {
        failures = 0;
    }

    /// The number of failures since the last success.
    public int failures() {
        return failures;
    }
}
