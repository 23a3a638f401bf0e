package moldau.broker.tier;

/// How fast a reader goes from run to run of a partition, and so how many blocks are downloaded ahead of it.
///
/// A block that waits for long takes room from other readers, and is downloaded again if it has to make way. So a
/// reader gets only the blocks that it will need soon, and one that looks at a few records gets none.
///
/// @param runs how many runs it has read in a row before this one
/// @param askedMs when this run was asked for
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
