package moldau.broker.partition;

/// Which records of a partition were written so lately that they are taken to be in the page cache. These are the
/// records of the current period and of the one before. On the shard's loop.
public final class RecentWrites {
    private static final long PERIOD_MS = 10_000;

    private long periodEndMs = Long.MIN_VALUE;
    private long periodOffset;
    private long recentOffset;

    /// The records from `offset` on were just written.
    void wrote(long offset, long nowMs) {
        if (nowMs < periodEndMs) return;
        recentOffset = isQuiet(nowMs) ? offset : periodOffset;
        periodOffset = offset;
        periodEndMs = nowMs + PERIOD_MS;
    }

    /// Whether there are none.
    public boolean isQuiet(long nowMs) {
        return nowMs >= periodEndMs + PERIOD_MS;
    }

    boolean has(long offset, long nowMs) {
        return offset >= recentOffset && !isQuiet(nowMs);
    }
}
