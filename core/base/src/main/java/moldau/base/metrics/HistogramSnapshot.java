package moldau.base.metrics;

/// An immutable snapshot of a histogram. Snapshots can be added across event loops, or subtracted to cover an interval.
public final class HistogramSnapshot {
    public static final HistogramSnapshot NONE = new HistogramSnapshot(new long[0], 0);

    /// Without the empty buckets at the end.
    private final long[] counts;
    private final long count;
    private final long sum;

    private HistogramSnapshot(long[] counts, long sum) {
        long all = 0;
        for (long each : counts) all += each;
        this.counts = counts;
        this.count = all;
        this.sum = sum;
    }

    public static HistogramSnapshot of(Histogram histogram) {
        int length = Histogram.BUCKETS;
        while (length > 0 && histogram.countOf(length - 1) == 0) length--;
        long[] counts = new long[length];
        for (int i = 0; i < length; i++) counts[i] = histogram.countOf(i);
        return new HistogramSnapshot(counts, histogram.sum());
    }

    public HistogramSnapshot plus(HistogramSnapshot other) {
        return combined(other, 1);
    }

    /// Returns the values recorded since the snapshot `before`.
    public HistogramSnapshot since(HistogramSnapshot before) {
        return combined(before, -1);
    }

    private HistogramSnapshot combined(HistogramSnapshot other, int sign) {
        long[] both = new long[Math.max(counts.length, other.counts.length)];
        for (int i = 0; i < both.length; i++) {
            both[i] = Math.max(0, at(i) + sign * other.at(i));
        }
        return new HistogramSnapshot(both, Math.max(0, sum + sign * other.sum));
    }

    private long at(int bucket) {
        return bucket < counts.length ? counts[bucket] : 0;
    }

    public long count() {
        return count;
    }

    public long sum() {
        return sum;
    }

    /// @return 0 without values
    public double mean() {
        return count == 0 ? 0 : (double) sum / count;
    }

    /// Returns a quantile, accurate to an eighth of its value.
    ///
    /// @param share `0 <= share <= 1`
    /// @return 0 without values
    public double quantile(double share) {
        long below = 0;
        double wanted = share * count;
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] == 0) continue;
            if (below + counts[i] >= wanted) {
                double part = Math.max(0, wanted - below) / counts[i];
                return Histogram.least(i) + part * (Histogram.least(i + 1) - 1 - Histogram.least(i));
            }
            below += counts[i];
        }
        return 0;
    }

    /// The standard deviation.
    public double deviation() {
        if (count < 2) return 0;
        double mean = mean();
        double squares = 0;
        for (int i = 0; i < counts.length; i++) {
            double middle = (Histogram.least(i) + Histogram.least(i + 1) - 1) / 2.0;
            squares += counts[i] * (middle - mean) * (middle - mean);
        }
        return Math.sqrt(squares / (count - 1));
    }
}
