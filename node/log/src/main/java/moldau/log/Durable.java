package moldau.log;

import java.util.List;
import java.util.function.Function;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.SyncBatch;
import moldau.base.WorkLock;
import moldau.log.journal.Entry;
import moldau.log.journal.Key;

/// How much of a log is on the platter, and what the next [Flush] or entry of the journal has to bring there.
final class Durable {
    private final Log log;
    private final Disk disk;
    private final WorkLock writing;
    private DirectoryLease lease;

    private long recoveryPoint;
    /// All below it is in a flushed segment or in the journal.
    private long journaledEnd;
    private final Journaling journaling = new Journaling();
    private final Unsynced ownDirectory = new Unsynced();
    private final Unsynced parent = new Unsynced();
    private final Unsynced metadata = new Unsynced();
    private final RollMarkers rollMarkers = new RollMarkers();
    private int generation;
    private long flushedMs;
    /// The last flush found the disk full. It has to be tried again even if nothing more is appended, because a
    /// follower that waits for the recovery point fetches nothing until then.
    private boolean isFlushOwed;

    /// Changes of what is synced by name, not by offset. They are done with when a flush that began after
    /// them has run, not when it was made: the process may end before, in good order, too.
    private static final class Unsynced {
        private int changes;
        private int synced;

        void change() {
            changes++;
        }

        boolean is() {
            return synced < changes;
        }

        int changes() {
            return changes;
        }

        void synced(int changes) {
            synced = Math.max(synced, changes);
        }
    }

    Durable(Log log, Disk disk) {
        this.log = log;
        this.disk = disk;
        this.writing = new WorkLock(disk);
        this.lease = new DirectoryLease(disk);
    }

    /// The disk for a job that runs off the loop, in the directory that the log has now.
    DirectoryLease lease() {
        return lease;
    }

    /// Nothing is: the directory was just made.
    void created(long nowMs) {
        parent.change();
        flushedMs = nowMs;
    }

    void opened(long recoveryPoint, long nowMs) {
        this.recoveryPoint = recoveryPoint;
        flushedMs = nowMs;
    }

    /// The life before ended uncleanly: it may have made this directory, or renamed it, and not have
    /// synced the one above, nor `partition.metadata`. That they are read now does not say that they are on
    /// the platter.
    void doubted() {
        ownDirectory.change();
        parent.change();
        metadata.change();
    }

    /// Something was renamed or deleted.
    void directoryChanged() {
        ownDirectory.change();
    }

    int directoryChanges() {
        return ownDirectory.changes();
    }

    /// The directory has another name: a flush under way may not find its files, and does not count.
    void renamed() {
        lease = new DirectoryLease(disk);
        generation++;
        journaling.giveUp();
        doubted();
    }

    /// A segment is about to be created at `base`.
    void rolling(long base) {
        if (base != log.endOffset() || base <= recoveryPoint) return;
        rollMarkers.create(log.spareFiles(), log.directory(), base);
    }

    RollMarkers rollMarkers() {
        return rollMarkers;
    }

    void metadataWritten() {
        metadata.change();
        ownDirectory.change();
    }

    /// Below it all is on the platter.
    long recoveryPoint() {
        return recoveryPoint;
    }

    /// Below it a power failure takes nothing.
    long end() {
        return Math.max(recoveryPoint, journaledEnd);
    }

    Journaling journaling() {
        return journaling;
    }

    /// Removes the keys of a log that is being opened, before its recovery may change a byte. Blocks.
    void removeKeys() {
        List<Key> keys = journaling.all();
        if (keys.isEmpty()) return;
        SyncBatch.run(disk, keys.stream().map(Key::segment).toList());
        for (Key each : keys) disk.delete(log.directory().child(each.name()));
        disk.syncDirectory(log.directory());
        journaling.deleted(keys);
    }

    /// Whether a flush has covered the closed segment that ends at `end`. The recovery point may have reached that
    /// offset before the segment was closed.
    boolean isFlushed(long end) {
        return end < recoveryPoint || end == recoveryPoint && !ownDirectory.is();
    }

    /// Whether flushes have covered the batches below `offset`, and so many [#directoryChanges].
    boolean hasFlushed(long offset, int directoryChanges) {
        return recoveryPoint >= offset && ownDirectory.synced >= directoryChanges;
    }

    boolean isFlushOwed() {
        return isFlushOwed;
    }

    /// Segments below were deleted.
    void startAt(long baseOffset) {
        recoveryPoint = Math.max(recoveryPoint, baseOffset);
    }

    /// All from `end` on was cut: a flush under way does not count.
    void cutTo(long end) {
        generation++;
        journaling.giveUp();
        recoveryPoint = Math.min(recoveryPoint, end);
        journaledEnd = Math.min(journaledEnd, end);
    }

    boolean wantsFlush(long nowMs) {
        if (!log.tip.isSettled() || recoveryPoint < log.segments.active().baseOffset) return true;
        if (log.tier().isStartUnflushed() || log.snapshots.wantsFlush(nowMs)) return true;
        if (journaling.wantsFlush(log.segments.active().baseOffset)) return true;
        boolean hasSegmentToLeave = log.settings().tiering().movesOut() && log.segments.count() > 1;
        if (hasSegmentToLeave && !isFlushed(log.segments.active().baseOffset)) return true;
        if (recoveryPoint >= log.endOffset()) return false;
        return isFlushOwed || log.endOffset() - recoveryPoint >= log.settings().flushMessages()
            || nowMs - flushedMs >= log.settings().flushMs();
    }

    /// The journal keeps only bytes of the active segment. A recovery makes indexes and the latest epochs of them.
    ///
    /// @return how many bytes it would have to take now; -1 if only a [Flush] will do
    int bytesForJournal(long nowMs) {
        long base = log.segments.active().baseOffset;
        int durableBytes = journaling.durableBytes(base);
        boolean needsFlush = durableBytes < 0 || ownDirectory.is() || parent.is() || metadata.is() || isFlushOwed
            || !log.epochs.isFileStart() || wantsFlush(nowMs);
        // A repair is about to replace bytes of this segment.
        boolean isCorrupt = log.health().damage() != null && log.health().damage().segment() == base;
        return needsFlush || isCorrupt ? -1 : log.tip.written() - durableBytes;
    }

    /// @param bytes as [#bytesForJournal] has just said
    Entry entry(int bytes) {
        Disk.Slice slice = log.bench().reading(log.segments.active().log).slice(log.tip.written() - bytes, bytes);
        return new Entry(journaling.use(), slice, log.endOffset());
    }

    boolean journaled(Entry entry) {
        if (!entry.isDurable() || !journaling.journaled(entry.key(), entry.endPosition())) return false;
        journaledEnd = entry.endOffset();
        return true;
    }

    /// @param keys makes a key for a segment; null if the log needs none
    Flush flush(Function<Path, Key> keys) {
        Segment active = log.segments.active();
        boolean isBehind = log.epochs.isFileBehind(log.endOffset());
        boolean settled = recoveryPoint == log.endOffset() && !ownDirectory.is() && log.tip.isSettled()
            && !journaling.wantsFlush(active.baseOffset);
        SnapshotWrites snapshots = log.snapshots.writes(lease);
        if (settled && !isBehind && !log.tier().isStartUnflushed() && snapshots == null) return null;
        Flush flush = emptyFlush();
        flush.reuseDescriptor(active);
        flush.keys = journaling.begin(active, log.tip.written(), keys);
        flush.snapshots = snapshots;
        if (log.tier().isStartUnflushed()) flush.tierStart = log.tier().deletedBefore;
        if (isBehind) flush.epochs = log.epochs.text();
        flush.epochsVersion = log.epochs.version();
        flush.cuts = log.tip.cuts();
        flush.rollMarkers = rollMarkers.names();
        flush.syncsDirectory = ownDirectory.is() || flush.keys.changesFiles();
        flush.syncsParent = parent.is();
        flush.directoryChanges = ownDirectory.changes();
        flush.parentChanges = parent.changes();
        flush.metadataChanges = metadata.changes();
        if (metadata.is()) flush.files.add(PartitionMetadata.path(log.directory()));
        if (!settled) flush.addFrom(recoveryPoint, log.segments);
        return flush;
    }

    /// As [Log#close].
    Flush lastFlush() {
        log.knownProducers().snapshotForStop();
        Segment active = log.segments.active();
        journaling.cancelUnmade();
        Flush flush = flush(null);
        if (flush == null) journaling.all().forEach(Key::cover);
        if (flush == null && !active.isChanged()) return null;
        if (flush == null) flush = emptyFlush();
        flush.closes(active);
        flush.covered = journaling.all();
        // The next process may remove local segments of a tiered log, and their epochs are then only in this file.
        flush.syncsEpochs = !log.epochs.isFileStart() || log.settings().tiering().isOn();
        return flush;
    }

    /// Of nothing yet.
    Flush emptyFlush() {
        return new Flush(lease, writing, log.directory(), log.endOffset(), generation);
    }

    /// @return offset before which all is on the platter because of it
    long flushed(Flush flush, long nowMs) {
        if (flush.tierStart != TierStartFile.NONE) log.tier().startFlushed(flush.tierStart, flush.isTierStartStored);
        if (flush.snapshots != null) snapshotsFlushed(flush, nowMs);
        if (flush.generation() != generation) return recoveryPoint;
        log.epochNote().flushed(flush.directoryChanges);
        journaling.deleted(flush.keys.deleted());
        // A new replica fetches nothing until its recovery point moves.
        isFlushOwed = !flush.isComplete() || log.knownProducers().owesPast();
        if (isFlushOwed) return flush.upTo();
        journaling.flushed(flush.keys, flush.hasMadeKey);
        ownDirectory.synced(flush.directoryChanges);
        parent.synced(flush.parentChanges);
        metadata.synced(flush.metadataChanges);
        if (flush.epochs != null) log.epochs.stored(flush.epochsVersion);
        log.tip.settled(flush.cuts);
        rollMarkers.deleted(flush.rollMarkers);
        recoveryPoint = Math.max(recoveryPoint, Math.min(flush.upTo(), log.endOffset()));
        flushedMs = nowMs;
        log.resumePoints().publishIfFlushed();
        return recoveryPoint;
    }

    private void snapshotsFlushed(Flush flush, long nowMs) {
        if (log.snapshots.written(disk, flush.snapshots, flush.generation() == generation, nowMs)) directoryChanged();
        log.snapshots.prune(disk, log.segments);
    }
}
