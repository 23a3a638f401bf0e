package moldau.streams.engine.snapshot;

import moldau.base.Allowance;

/// Limits the rate at which all of an instance's connections send. Unused allowance accumulates only briefly.
final class ByteAllowance {
    /// The burst allowance, which lets a thread catch up after it has slept longer than requested.
    private static final double SLACK_SECONDS = 0.02;

    private final long perSecond;
    private final Allowance allowance;

    /// @param perSecond negative for no limit
    ByteAllowance(long perSecond, long nowNanos) {
        this.perSecond = perSecond;
        this.allowance = Allowance.empty(Math.max(0, perSecond), SLACK_SECONDS, nowNanos);
    }

    /// Returns the chunk size. It shrinks with the rate limit, so that a throttled connection is never idle for long.
    int pieceBytes() {
        int most = SnapshotConnection.PIECE_BYTES;
        return perSecond < 0 ? most : Math.clamp(perSecond / 10, 1, most);
    }

    /// @return the nanoseconds to wait before sending these bytes
    synchronized long take(int bytes, long nowNanos) {
        if (perSecond < 0) return 0;
        allowance.take(bytes, nowNanos);
        return Math.round(allowance.debtSeconds(nowNanos) * 1e9);
    }
}
