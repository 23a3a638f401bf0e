package moldau.broker.tier;

/// Tracks how fast a consumer reads through a partition's remote data, to decide how many blocks to prefetch.
///
/// A block that waits for long takes memory from other consumers, and is downloaded again if it is evicted. So a
/// consumer gets only the blocks that it will need soon, and one that looks at a few records gets none.
///
/// @param runs how many [RemoteRun]s it has read in a row before this one
/// @param askedMs when this run was requested
record ReaderPace(int runs, long askedMs, int blocksAhead) {
    /// With the read that waits for the next block, this leaves one of the default ten threads to other readers.
    static final int BLOCKS_AHEAD_MAX = 8;
    private static final long SOON_MS = 2_000;

    /// The pace of a reader that has just come, or has jumped to another offset.
    static ReaderPace first(long nowMs) {
        return new ReaderPace(0, nowMs, 0);
    }

    /// The pace when the following run is asked for, which happens as soon as the reader begins this one.
    ReaderPace next(long nowMs) {
        long neededSoon = SOON_MS / Math.max(1, nowMs - askedMs);
        return new ReaderPace(Math.min(runs + 1, BLOCKS_AHEAD_MAX), nowMs,
                (int) Math.min(neededSoon, Math.min(2 * runs, BLOCKS_AHEAD_MAX)));
    }
}
