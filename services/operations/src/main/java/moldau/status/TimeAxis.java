package moldau.status;

/// The time axis of the console's charts: a fixed number of time steps (moments), aligned to the wall clock. A sample
/// stays in the step in which it was taken, and a step without a sample is a gap.
public record TimeAxis(long stepMs) {
    public static final int COUNT = 60;
    /// The value of a time step without a measurement.
    public static final int UNKNOWN = -1;

    /// Returns the number of time steps between two times, from 0 to [#COUNT].
    int between(long beforeMs, long nowMs) {
        return Math.clamp(nowMs / stepMs - beforeMs / stepMs, 0, COUNT);
    }
}
