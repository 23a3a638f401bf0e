package moldau.streams.engine.store;

/// Saturating addition of times. Applications use `Long.MAX_VALUE` for "forever", which must not overflow into the
/// past.
public final class Times {
    private Times() {}

    /// Returns the sum, clamped to the range of `long`.
    public static long sum(long one, long other) {
        long sum = one + other;
        if (((one ^ sum) & (other ^ sum)) >= 0) return sum;
        return one < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
}
