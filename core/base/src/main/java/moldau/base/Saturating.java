package moldau.base;

/// Arithmetic on times, durations and sizes that stops at the ends of a `long` instead of wrapping around.
///
/// Operators give the largest value to mean "never" or "no limit". Plain arithmetic would turn it into a time in the
/// past, which means "at once". Use this class, or [Clock#nanosIn], for every `long` that comes from a setting or from
/// a request.
public final class Saturating {
    /// A duration that never ends, a time that never comes, or a size without a limit. It stays what it is, whatever is
    /// added to it or subtracted from it.
    public static final long NEVER = Long.MAX_VALUE;

    private static final long NANOS_PER_MS = 1_000_000;

    private Saturating() {}

    public static long plus(long one, long other) {
        if (one == NEVER || other == NEVER) return NEVER;
        long sum = one + other;
        boolean overflows = ((one ^ sum) & (other ^ sum)) < 0;
        return overflows ? end(one < 0) : sum;
    }

    public static long minus(long from, long amount) {
        if (from == NEVER) return NEVER;
        long difference = from - amount;
        boolean overflows = ((from ^ amount) & (from ^ difference)) < 0;
        return overflows ? end(from < 0) : difference;
    }

    public static long times(long one, long other) {
        long product = one * other;
        boolean overflows = Math.multiplyHigh(one, other) != product >> (Long.SIZE - 1);
        return overflows ? end((one ^ other) < 0) : product;
    }

    /// `ms` in nanoseconds. More than 292 years are [#NEVER].
    public static long nanos(long ms) {
        return times(ms, NANOS_PER_MS);
    }

    /// The `int` that is nearest to `value`.
    public static int toInt(long value) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
    }

    private static long end(boolean isNegative) {
        return isNegative ? Long.MIN_VALUE : NEVER;
    }
}
