package moldau.streams.engine.snapshot;

/// Spaces out what all connections of an instance send. What was not used is not saved up, but for a moment's worth.
final class ByteAllowance {
    private static final long SECOND_NANOS = 1_000_000_000;
    /// A thread sleeps longer than it asks to, and may make up for that.
    private static final long SLACK_NANOS = 20_000_000;

    private final long perSecond;
    private long freeAtNanos;

    /// @param perSecond negative for no limit
    ByteAllowance(long perSecond, long nowNanos) {
        this.perSecond = perSecond;
        this.freeAtNanos = nowNanos;
    }

    /// So that a slow line is never silent for long.
    int pieceBytes() {
        int most = SnapshotConnection.PIECE_BYTES;
        return perSecond < 0 ? most : Math.clamp(perSecond / 10, 1, most);
    }

    /// @return how long to wait before these bytes go
    synchronized long take(int bytes, long nowNanos) {
        if (perSecond < 0) return 0;
        if (freeAtNanos - nowNanos < -SLACK_NANOS) freeAtNanos = nowNanos - SLACK_NANOS;
        freeAtNanos += bytes * SECOND_NANOS / perSecond;
        return Math.max(0, freeAtNanos - nowNanos);
    }
}
