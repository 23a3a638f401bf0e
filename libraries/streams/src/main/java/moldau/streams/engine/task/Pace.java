package moldau.streams.engine.task;

/// How long something will take, by how fast what is left of it has shrunk so far.
public final class Pace {
    /// What is measured over less says little.
    private static final long SAMPLE_MS_MIN = 500;

    private long sinceMs;
    private long most = -1;

    /// @return [Filling#UNKNOWN] at first, and while it grows as fast as it is done
    public long leftMs(long left, long nowMs) {
        if (left > most) {
            most = left;
            sinceMs = nowMs;
        }
        if (left == most || nowMs - sinceMs < SAMPLE_MS_MIN) return Filling.UNKNOWN;
        return (long) ((double) left / (most - left) * (nowMs - sinceMs));
    }
}
