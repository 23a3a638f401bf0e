package moldau.log;

import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// Moves the [ResumePoint] of one log forward, and keeps it true. On the log's loop.
///
/// ```text
///   begin ──► being written ──► written ──► current ──► revoked
///                                       ^           ^
///               a flush has reached it ─┘           └─ before anything below it changes
/// ```
///
/// Only the loop gives a file the name that a recovery believes, so a truncation cannot overtake that.
public final class ResumePoints {
    /// A recovery reads fewer bytes in less time than one fsync takes.
    private static final int BYTES_MIN = 64 << 10;
    /// In a log with very small segments, this fraction of a segment is enough.
    private static final int SEGMENT_SHARE = 64;
    /// The journal does not move the recovery point, and a recovery keeps the batches behind a corrupt one only below
    /// it. So a few bytes that went through the journal are due too, after so many times the age.
    private static final int JOURNALED_AGES = 10;
    private static final long NEVER = Long.MIN_VALUE;

    private final Log log;
    /// Null if there is no file.
    private SegmentPrefix current;
    /// Each of the two is null if there is none, or if it was cancelled.
    private ResumePointWrite writing;
    private ResumePointWrite written;
    private boolean hasRevokedFile;
    /// The base offset of a segment in which corrupt batches were found; -1 for none.
    private long corruptSegment = -1;
    private long behindSinceMs = NEVER;

    ResumePoints(Log log) {
        this.log = log;
    }

    void opened(SegmentPrefix found) {
        current = found;
    }

    /// @return null if there is none
    SegmentPrefix current() {
        return current;
    }

    /// How many bytes a new resume point would save a recovery. It is 0 if they are not worth one, or if no call has
    /// seen any of them `ageMs` ago.
    public int dueBytes(long nowMs, long ageMs) {
        boolean isInActive = current != null && current.baseOffset() == log.activeBaseOffset();
        int bytes = log.tip.written() - (isInActive ? current.bytes() : 0);
        if (bytes == 0) behindSinceMs = NEVER;
        else if (behindSinceMs == NEVER) behindSinceMs = nowMs;
        long bytesMin = Math.max(Math.min(BYTES_MIN, log.settings().segmentBytes() / SEGMENT_SHARE),
            (long) log.producerCount() * ProducerSnapshot.ENTRY_BYTES);
        if (bytes > bytesMin) return nowMs - behindSinceMs >= ageMs ? bytes : 0;
        boolean isOnlyJournaled = bytes > 0 && log.durableEnd() > log.recoveryPoint();
        return isOnlyJournaled && (nowMs - behindSinceMs) / JOURNALED_AGES >= ageMs ? bytes : 0;
    }

    /// Captures the end of the log. The caller has the log flushed, runs the result, and then calls [#ended]. It does
    /// so for one at a time.
    ///
    /// @return null if the log is in no state to be resumed from
    public ResumePointWrite begin() {
        assert log.tip.isIdle();
        log.tip.throwIfFailed();
        behindSinceMs = NEVER;
        boolean isSound = log.isSettled() && log.knowsProducers() && log.losses().firstGap() == null
            && corruptSegment != log.activeBaseOffset();
        SegmentPrefix prefix = isSound ? log.segments.active().prefix(log.bench(), log.endOffset()) : null;
        if (prefix == null) return null;
        assert prefix.bytes() == log.tip.written() : prefix;
        written = null;
        writing = new ResumePointWrite(log, prefix);
        return writing;
    }

    /// Tells that `write.run` has returned.
    public void ended(ResumePointWrite write) {
        if (write != writing) return;
        writing = null;
        if (write.isStored()) written = write;
        publishIfFlushed();
    }

    /// The new name needs no sync, because the previous resume point is still true.
    void publishIfFlushed() {
        if (written == null || !log.durable().hasFlushed(written.prefix.endOffset(), written.directoryChanges)) return;
        Disk disk = log.bench().disk;
        if (rename(disk, log.directory(), ResumePoint.NEXT_FILE, ResumePoint.FILE)) current = written.prefix;
        written = null;
        if (hasRevokedFile) disk.delete(log.directory().child(ResumePoint.REVOKED_FILE));
        hasRevokedFile = false;
    }

    /// Comes before the log is cut at `offset`.
    void revokeAbove(long offset) {
        writing = null;
        written = null;
        if (current == null || current.endOffset() <= offset) return;
        revoke(log.bench().disk, log.directory());
        current = null;
        hasRevokedFile = true;
        log.durable().directoryChanged();
    }

    void foundCorrupt(long segment) {
        corruptSegment = Math.max(corruptSegment, segment);
    }

    /// A recovery removes corrupt batches, so it should not pass over those that are known and not repaired.
    public void revokeIfCorrupt() {
        if (current != null && current.baseOffset() == corruptSegment) revokeAbove(corruptSegment);
    }

    void mended(long segment) {
        if (segment == corruptSegment) corruptSegment = -1;
    }

    /// The file is renamed instead of deleted. If the process is killed before the directory is synced, the next one
    /// sees by that name that it has to sync it.
    static void revoke(Disk disk, Path directory) {
        boolean isRenamed = rename(disk, directory, ResumePoint.FILE, ResumePoint.REVOKED_FILE);
        if (!isRenamed) disk.delete(directory.child(ResumePoint.FILE));
    }

    /// @return false if somebody has deleted the file, or the directory has no room for the name
    private static boolean rename(Disk disk, Path directory, String from, String to) {
        try {
            disk.rename(directory.child(from), directory.child(to));
            return true;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.MISSING && fault.kind() != DiskFault.Kind.FULL) throw fault;
            return false;
        }
    }
}
