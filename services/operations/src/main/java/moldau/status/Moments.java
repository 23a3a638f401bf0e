package moldau.status;

/// The time axis of the console's charts: a fixed number of moments, each a slot of the clock. So a sample stays where
/// it was taken, and a slot without one is a gap.
public record Moments(long stepMs) {
    public static final int COUNT = 60;
    /// What stands in a series where nothing was measured.
    public static final int UNKNOWN = -1;

    /// By how many moments a series moves on between two times: 0 to [#COUNT].
    int between(long beforeMs, long nowMs) {
        return Math.clamp(nowMs / stepMs - beforeMs / stepMs, 0, COUNT);
    }
}
