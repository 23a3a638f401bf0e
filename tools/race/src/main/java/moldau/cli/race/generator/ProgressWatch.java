package moldau.cli.race.generator;

import java.io.IOException;

/// Ends a run in which nothing arrives any more.
final class ProgressWatch {
    private static final int SECONDS_MAX = 60;

    private long seen = -1;
    private long seenNanos;

    /// @param progress a count that changes whenever something arrives
    /// @param awaited the number of records that the consumer still lacks
    void check(long progress, long awaited, long nowNanos) throws IOException {
        if (progress != seen) {
            seen = progress;
            seenNanos = nowNanos;
        } else if (nowNanos - seenNanos > SECONDS_MAX * 1_000_000_000L) {
            throw new IOException("nothing arrived for " + SECONDS_MAX + " s, and the consumer lacks " + awaited
                    + " records");
        }
    }
}
