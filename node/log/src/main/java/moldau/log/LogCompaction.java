package moldau.log;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Path;

/// How far a log is compacted, and how much of that survives a power failure.
final class LogCompaction {
    private final Log log;
    private final Durable durable;
    private long cleanEnd;
    private long syncedCleanEnd;

    LogCompaction(Log log, Durable durable) {
        this.log = log;
        this.durable = durable;
    }

    long cleanEnd() {
        return cleanEnd;
    }

    long syncedCleanEnd() {
        return syncedCleanEnd;
    }

    /// Takes the offset from `cleaner-offset-checkpoint`, or from a log that this one is a copy of.
    void resumeAt(long offset) {
        cleanEnd = syncedCleanEnd = offset > log.tip.endOffset() ? 0 : offset;
    }

    /// Gives an empty copy its original's clean end, because the batches that it will get are compacted up to there.
    void inheritFrom(Log original) {
        cleanEnd = syncedCleanEnd = original.cleanEnd();
    }

    /// Swaps the compacted segments in, unless the log has changed meanwhile.
    ///
    /// @return the files to delete later
    List<Path> finish(Cleaning cleaning, Workbench bench) {
        List<Path> retired = new ArrayList<>();
        if (Swaps.carryOut(cleaning, bench, retired)) {
            log.health().revised();
            durable.directoryChanged();
            cleanEnd = cleaning.cleanedUpTo();
        }
        return retired;
    }

    /// A sync counts only if this cleaning is still the log's last revision.
    void synced(Cleaning cleaning) {
        if (log.health().revision() == cleaning.revision + 1) syncedCleanEnd = cleanEnd;
    }

    void truncateTo(long end) {
        cleanEnd = Math.min(cleanEnd, end);
        syncedCleanEnd = Math.min(syncedCleanEnd, end);
    }
}
