package moldau.streams.engine.snapshot;

import moldau.base.Allowance;

/// Spaces out what all connections of an instance send. What was not used is not saved up, but for a moment's worth.
final class ByteAllowance {
    /// A thread sleeps longer than it asks to, and may make up for that.
    private static final double SLACK_SECONDS = 0.02;

    private final long perSecond;
    private final Allowance allowance;

    /// @param perSecond negative for no limit
    ByteAllowance(long perSecond, long nowNanos) {
        this.perSecond = perSecond;
        this.allowance = Allowance.empty(Math.max(0, perSecond), SLACK_SECONDS, nowNanos);
    }

    /// So that a slow line is never silent for long.
    int pieceBytes() {
        int most = SnapshotConnection.PIECE_BYTES;
        return perSecond < 0 ? most : Math.clamp(perSecond / 10, 1, most);
    }

    /// @return how long to wait before these bytes go
    synchronized long take(int bytes, long nowNanos) {
        if (perSecond < 0) return 0;
        allowance.take(bytes, nowNanos);
        return Math.round(allowance.debtSeconds(nowNanos) * 1e9);
    }
}
