package moldau.state.group.common;

/// Estimates a classic member's heartbeat interval, which the protocol does not carry, as the longest of the recent
/// gaps. One gap is not enough, because a late heartbeat is followed by an early one, and some clients send their first
/// one at once.
final class HeartbeatGaps {
    static final long UNKNOWN = -1;
    /// A long gap is remembered for at least this many heartbeats, and at most twice as many.
    private static final int GAPS_PER_ROUND = 16;

    private long lastMs = UNKNOWN;
    private int gapsSinceJoin;
    private boolean isKnown;
    private int gapsInRound;
    private long longestMs;
    private long longestBeforeMs;

    /// The time until the member has its assignment says nothing about its heartbeats.
    void joined() {
        lastMs = UNKNOWN;
        gapsSinceJoin = 0;
    }

    void synced(long nowMs) {
        lastMs = nowMs;
        gapsSinceJoin = 0;
    }

    void beat(long nowMs) {
        if (lastMs != UNKNOWN) {
            if (++gapsInRound > GAPS_PER_ROUND) {
                gapsInRound = 1;
                longestBeforeMs = longestMs;
                longestMs = 0;
            }
            longestMs = Math.max(longestMs, nowMs - lastMs);
            if (!isKnown) isKnown = ++gapsSinceJoin >= 2;
        }
        lastMs = nowMs;
    }

    /// [#UNKNOWN] until there have been two gaps in a row, and while the member joins.
    long intervalMs() {
        return isKnown && lastMs != UNKNOWN ? Math.max(longestMs, longestBeforeMs) : UNKNOWN;
    }
}
