package moldau.tables;

import moldau.tables.round.TableMode;

/// What all tables of a writer share.
///
/// @param intervalMs between two reads of a table that has caught up; -1 for the default of its mode
/// @param keepMs how long a snapshot stays after a later one has replaced it; -1 for the table's own time
/// @param roundBytes a round ends when its rows take this much local disk
/// @param databaseMb what DuckDB may hold in memory
/// @param group gets a copy of the offsets, so that the usual tools show the lag
public record WriterSettings(long intervalMs, long keepMs, long roundBytes, int databaseMb, String group) {
    public static final long APPEND_INTERVAL_MS = 60_000;
    public static final long LATEST_INTERVAL_MS = 30_000;
    public static final long ROUND_BYTES = 512L << 20;
    public static final String GROUP = "moldau-tables";
    private static final long HURRIED_PAUSE_MS_MIN = 15_000;
    private static final int REWRITTEN_PARTS = 128;

    /// By default, a table reads several times within the life of a tombstone, because it would otherwise stop although
    /// its writer runs.
    ///
    /// @param tombstoneMs how long compaction keeps a tombstone; -1 if that does not matter
    long pauseMs(TableMode mode, long roundMs, long tombstoneMs) {
        long usualMs = mode == TableMode.APPEND ? APPEND_INTERVAL_MS : LATEST_INTERVAL_MS;
        if (tombstoneMs >= 0) usualMs = Math.min(usualMs, Math.max(tombstoneMs / 4, HURRIED_PAUSE_MS_MIN));
        return Math.max(0, (intervalMs >= 0 ? intervalMs : usualMs) - roundMs);
    }

    /// How many bytes of small files a round writes again, where it could delete their rows by position.
    long rewrittenBytes() {
        return roundBytes / REWRITTEN_PARTS;
    }
}
