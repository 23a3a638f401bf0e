package moldau.cli.race.generator;

import java.util.Arrays;

/// The latency of each batch. All are kept, because a histogram's buckets would be as wide as the differences that
/// a race looks for.
public final class Latencies {
    private float[] millis = new float[1024];
    private int count;

    void add(long nanos) {
        if (count == millis.length) millis = Arrays.copyOf(millis, 2 * count);
        millis[count++] = nanos / 1e6f;
    }

    Latencies plus(Latencies other) {
        var both = new Latencies();
        both.count = count + other.count;
        both.millis = Arrays.copyOf(millis, both.count + 1);
        System.arraycopy(other.millis, 0, both.millis, count, other.count);
        return both;
    }

    /// Returns a latency percentile in milliseconds, such as p99 for 990; NaN if there are too few batches for it.
    public double percentileMs(int perMille) {
        int rank = (int) Math.ceilDiv((long) count * perMille, 1000);
        if (rank == count) return Double.NaN;
        Arrays.sort(millis, 0, count);
        return millis[rank - 1];
    }
}
