package moldau.base.metrics;

import java.util.Arrays;

/// A histogram with eight buckets per power of two, so that a value is accurate to an eighth. One thread writes it;
/// other threads may read slightly stale counts.
///
/// ```text
///   0 1 2 3 4 5 6 7 | 8 9 ... 15 | 16 18 ... 30 | 32 36 ... 60 | ... | 2^46
/// ```
public final class Histogram {
    private static final int STEPS_BITS = 3;
    private static final int STEPS = 1 << STEPS_BITS;
    /// The largest value recorded. As nanoseconds, it is more than a day.
    private static final long VALUE_MAX = (1L << 47) - 1;
    static final int BUCKETS = bucket(VALUE_MAX) + 1;

    private final long[] counts = new long[BUCKETS];
    private long sum;

    /// Adds a value; one below 0 counts as 0.
    public void add(long value) {
        long within = Math.clamp(value, 0, VALUE_MAX);
        counts[bucket(within)]++;
        sum += within;
    }

    void clear() {
        Arrays.fill(counts, 0);
        sum = 0;
    }

    long countOf(int bucket) {
        return counts[bucket];
    }

    long sum() {
        return sum;
    }

    static int bucket(long value) {
        if (value < STEPS) return (int) value;
        int doubling = 63 - Long.numberOfLeadingZeros(value);
        int step = (int) (value >>> (doubling - STEPS_BITS)) & (STEPS - 1);
        return (doubling - STEPS_BITS + 1) * STEPS + step;
    }

    /// The least value in a bucket.
    static long least(int bucket) {
        if (bucket < STEPS) return bucket;
        return (long) (STEPS + bucket % STEPS) << (bucket / STEPS - 1);
    }
}
