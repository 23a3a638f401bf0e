package moldau.streams.engine.store;

/// Sums of times. Programs say "for ever" by the largest number there is, which no sum may turn into the past.
public final class Times {
    private Times() {}

    /// The sum, or the end of the range of numbers that it lies beyond.
    public static long sum(long one, long other) {
        long sum = one + other;
        if (((one ^ sum) & (other ^ sum)) >= 0) return sum;
        return one < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
}
