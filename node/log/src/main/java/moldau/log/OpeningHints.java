package moldau.log;

/// What a directory knows of a log before it is opened.
///
/// @param clean the directory was closed in good order: no recovery
/// @param recoveryPoint from `recovery-point-offset-checkpoint`; 0 if absent
/// @param startOffset from `log-start-offset-checkpoint`; 0 if absent
/// @param highWatermark from `replication-offset-checkpoint`; 0 if absent
/// @param cleanEnd from `cleaner-offset-checkpoint`; 0 if absent. Before it batches may be missing,
/// whatever the topic's policy is now
/// @param nowMs wall clock
public record OpeningHints(boolean clean, long recoveryPoint, long startOffset, long highWatermark,
    long cleanEnd, long nowMs, Undelete undelete) {
    /// Whether the log comes back with a deleted topic.
    public enum Undelete {
        NO,
        WITH_FILES,
        /// Somebody has removed its files, and with them the offsets that it had.
        WITHOUT_FILES
    }

    /// Of a log whose topic was not deleted.
    public OpeningHints(
            boolean clean, long recoveryPoint, long startOffset, long highWatermark, long cleanEnd, long nowMs) {
        this(clean, recoveryPoint, startOffset, highWatermark, cleanEnd, nowMs, Undelete.NO);
    }

    /// Of a log that was never compacted.
    public OpeningHints(boolean clean, long recoveryPoint, long startOffset, long highWatermark, long nowMs) {
        this(clean, recoveryPoint, startOffset, highWatermark, 0, nowMs);
    }

    public static OpeningHints unclean(long nowMs) {
        return new OpeningHints(false, 0, 0, 0, nowMs);
    }

    public static OpeningHints clean(long nowMs) {
        return new OpeningHints(true, 0, 0, 0, nowMs);
    }

    OpeningHints with(Undelete how) {
        return new OpeningHints(clean, recoveryPoint, startOffset, highWatermark, cleanEnd, nowMs, how);
    }

    /// Whether the controller may take the log for complete, since it has heard of no crash.
    public boolean isTrusted() {
        return clean || undelete != Undelete.NO;
    }
}
