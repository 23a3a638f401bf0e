package moldau.log;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Bookkeeping;

/// A stretch of a log in one file of batches, `<base>.log`, and the indexes beside it.
///
/// What is known of a segment is found out when it is first asked for: a log with many segments
/// opens without looking into any but the last.
final class Segment {
    static final long UNKNOWN_TIME = Long.MIN_VALUE;
    private static final int UNKNOWN = -1;
    /// The batches after the last entry of a time index are always read if they are no more than this.
    private static final int RECHECKED_BYTES_MAX = 256 << 10;

    Path directory;
    /// Behind all its files' names: empty, or what the cleaner's output goes by.
    final String state;
    final long baseOffset;
    final Handle log;
    final OffsetIndex index;
    final TimeIndex timeIndex;
    /// Null until the first abort in it.
    TxnIndex txnIndex;
    /// Null while it has none.
    Seal seal;
    /// It is set before the files are renamed, so that a job off the event loop can tell why they are missing.
    volatile boolean isRetired;
    /// An [IndexRepair] has done what it can.
    boolean wasIndexRepaired;

    /// Bytes with what is gathered; UNKNOWN until asked.
    private int size;
    private long maxTimestampMs;
    private long maxTimestampOffset;
    /// Of the batch at that offset; UNKNOWN if the timestamp was not found in the batches.
    private int maxTimestampPosition = UNKNOWN;
    /// The time of the file, which counts if it has no timestamps; unknown again after each change.
    private long modifiedMs = UNKNOWN_TIME;
    /// Largest timestamp of the first batch; -1 for none.
    private long firstTimestampMs = UNKNOWN_TIME;
    private int bytesSinceEntry;
    /// UNKNOWN unless that batch was noted in this life.
    private int lastBatchPosition = UNKNOWN;
    /// No batch from this position on is [Bookkeeping]. Those before it may be.
    int ordinaryFrom = Integer.MAX_VALUE;
    /// Something was noted or cut in this life that [#close] has to tell the index files.
    private boolean changed;
    /// Wall clock of this life's creation of it, for rolling by age when it has no timestamps.
    long createdMs;

    /// @param fresh it has no files yet
    Segment(Path directory, long baseOffset, boolean fresh, long createdMs) {
        this(directory, "", baseOffset, fresh, createdMs);
    }

    Segment(Path directory, String state, long baseOffset, boolean fresh, long createdMs) {
        this.directory = directory;
        this.state = state;
        this.baseOffset = baseOffset;
        this.log = new Handle(path(SegmentFiles.LOG));
        this.index = new OffsetIndex(baseOffset, new Handle(path(SegmentFiles.INDEX)), fresh);
        this.timeIndex = new TimeIndex(baseOffset, new Handle(path(SegmentFiles.TIME_INDEX)),
            fresh);
        this.createdMs = createdMs;
        this.size = fresh ? 0 : UNKNOWN;
        this.maxTimestampMs = fresh ? -1 : UNKNOWN_TIME;
        this.maxTimestampOffset = baseOffset;
        if (fresh) firstTimestampMs = -1;
        this.changed = fresh;
    }

    Path path(String suffix) {
        return SegmentFiles.path(directory, baseOffset, suffix + state);
    }

    /// Makes the file of a fresh segment.
    void create(Workbench bench) {
        bench.writing(log).truncate(0);
    }

    void openTxnIndex(Workbench bench, boolean exists) {
        if (exists) txnIndex = new TxnIndex(bench, new Handle(path(SegmentFiles.TXN_INDEX)), true);
    }

    int size(Workbench bench) {
        if (size == UNKNOWN) size = (int) Math.min(bench.reading(log).size(), Integer.MAX_VALUE);
        return size;
    }

    /// Whether the offsets of a batch can stand here after those before `endOffset`. No checksum covers a base offset.
    boolean mayHold(Batch batch, long endOffset) {
        long last = batch.lastOffset();
        return last >= batch.baseOffset()
            && (batch.isLegacy() ? last : batch.baseOffset()) >= endOffset
            && last - baseOffset <= Integer.MAX_VALUE;
    }

    /// Notes a batch that will stand at the end, offsets final: its size, time and index entries.
    void note(Workbench bench, Batch batch, int indexIntervalBytes) {
        int position = size(bench);
        long lastOffset = batch.lastOffset();
        assert lastOffset - baseOffset <= Integer.MAX_VALUE : lastOffset;
        noteTime(batch);
        if (bytesSinceEntry > indexIntervalBytes && position > 0) {
            index.append(bench, lastOffset, position);
            timeIndex.append(bench, maxTimestampMs, maxTimestampOffset);
            bytesSinceEntry = 0;
        }
        changed = true;
        lastBatchPosition = position;
        size = position + batch.size();
        ordinaryFrom = Bookkeeping.is(batch) ? size : Math.min(ordinaryFrom, position);
        bytesSinceEntry += batch.size();
    }

    private void noteTime(Batch batch) {
        long timestamp = batch.maxTimestamp();
        if (size == 0) firstTimestampMs = timestamp;
        modifiedMs = UNKNOWN_TIME;
        if (timestamp > maxTimestampMs) {
            maxTimestampMs = timestamp;
            maxTimestampPosition = size;
            maxTimestampOffset = batch.lastOffset();
        }
    }

    void noteAborted(Workbench bench, AbortedTransaction aborted) {
        if (txnIndex == null) {
            txnIndex = new TxnIndex(bench, new Handle(path(SegmentFiles.TXN_INDEX)), false);
        }
        txnIndex.append(bench, aborted);
    }

    /// The largest timestamp in it; -1 if none is known.
    long maxTimestamp(Workbench bench) {
        if (maxTimestampMs == UNKNOWN_TIME) findMaxTimestamp(bench, false);
        return maxTimestampMs;
    }

    /// As [#maxTimestamp], or [#UNKNOWN_TIME] if that would have to read.
    long knownMaxTimestamp() {
        return maxTimestampMs;
    }

    boolean knowsMaxTimestamp() {
        return maxTimestampMs != UNKNOWN_TIME;
    }

    /// Whether [#newestMs] needs no disk.
    boolean knowsNewestMs() {
        return maxTimestampMs >= 0 || knowsMaxTimestamp() && modifiedMs != UNKNOWN_TIME;
    }

    boolean knowsFirstTimestamp() {
        return firstTimestampMs != UNKNOWN_TIME;
    }

    /// How much has to be read to confirm the largest timestamp; 0 if it was not found in the batches.
    int bytesFromMaxTimestamp() {
        return maxTimestampPosition == UNKNOWN ? 0 : size - maxTimestampPosition;
    }

    /// Takes what a view of this closed segment has read, unless it is known already.
    void learnTimestamps(Segment view) {
        if (!knowsMaxTimestamp()) takeMaxTimestamp(view);
        if (!knowsFirstTimestamp()) firstTimestampMs = view.firstTimestampMs;
        modifiedMs = view.modifiedMs;
    }

    void takeMaxTimestamp(Segment view) {
        maxTimestampMs = view.maxTimestampMs;
        maxTimestampOffset = view.maxTimestampOffset;
        maxTimestampPosition = view.maxTimestampPosition;
    }

    /// Takes the largest timestamp of a closed segment from its seal, or from the compaction that wrote it.
    void knowMaxTimestamp(long timestampMs) {
        maxTimestampMs = timestampMs;
    }

    /// Retention deletes by this timestamp, so the last entry of the time index is checked against the batches. All
    /// batches after it are read too, because nothing else shows that the index has lost entries at its end.
    ///
    /// @param hasWholeIndex whether it is known to have lost none
    /// @return the position of the last indexed batch, from which `bench.scan` has walked as far as it could
    private int findMaxTimestamp(Workbench bench, boolean hasWholeIndex) {
        var search = new SegmentSearch(this, bench, size(bench));
        int entries = timeIndex.entries.count(bench);
        long indexedMs = timeIndex.lastTimestamp(bench);
        int from = entries == 0 ? 0 : search.positionOfTimeEntry(entries - 1);
        int tail = search.indexedPosition(Long.MAX_VALUE);
        boolean isConfirmed = from != SegmentSearch.NOT_FOUND;
        // Both indexes get their entries together, so a newer batch here shows that the time index has lost its end.
        boolean isComplete = hasWholeIndex && isConfirmed
            && (tail == 0 || bench.scan.batch().maxTimestamp() <= indexedMs);
        if (!isConfirmed) from = search.positionBefore(Long.MAX_VALUE);
        maxTimestampOffset = isConfirmed ? timeIndex.lastOffset(bench) : baseOffset;
        maxTimestampPosition = from;
        maxTimestampMs = isConfirmed ? indexedMs : -1;
        boolean isIntact = isComplete && tail - from > RECHECKED_BYTES_MAX
            || raiseMaxTimestamp(scan(bench, from, tail));
        isIntact &= raiseMaxTimestamp(scan(bench, tail, size));
        // If it is the batches that are corrupt, the index knows better.
        if (!isIntact) maxTimestampMs = Math.max(maxTimestampMs, indexedMs);
        return tail;
    }

    /// When it was written last, for retention: its largest timestamp or else the file's time.
    long newestMs(Workbench bench) {
        if (isLost() && seal.maxTimestampMs() >= 0) return seal.maxTimestampMs();
        long timestamp = maxTimestamp(bench);
        return timestamp >= 0 ? timestamp : modifiedMs(bench);
    }

    boolean knowsModifiedMs() {
        return modifiedMs != UNKNOWN_TIME;
    }

    /// When its last batch has arrived at this replica.
    long modifiedMs(Workbench bench) {
        if (modifiedMs == UNKNOWN_TIME) modifiedMs = bench.reading(log).modifiedWallMs();
        return modifiedMs;
    }

    /// The time since its newest record. A timestamp in the future says nothing about that, so the time of the last
    /// write counts instead.
    long ageMs(Workbench bench, long nowMs) {
        long newestMs = newestMs(bench);
        return Math.max(0, nowMs - (newestMs > nowMs ? bench.reading(log).modifiedWallMs() : newestMs));
    }

    /// Where its age is counted from, for rolling.
    long firstTimestamp(Workbench bench) {
        if (firstTimestampMs == UNKNOWN_TIME) {
            boolean found = scan(bench, 0, size(bench)).next();
            firstTimestampMs = found ? bench.scan.batch().maxTimestamp() : -1;
        }
        return firstTimestampMs;
    }

    BatchScan scan(Workbench bench, int position, int limit) {
        return bench.scan.over(bench.reading(log), position, limit, BatchScan.LOOKUP_BYTES);
    }

    /// Finds the first batch that ends at `offset` or later; it is in `bench.scan` then.
    ///
    /// @param limit bytes that are written
    /// @return its position, or `limit` if there is none
    /// @throws DiskFault of kind ROTTEN if what is there are no batches
    int find(Workbench bench, long offset, int limit) {
        return new SegmentSearch(this, bench, limit).find(offset);
    }

    /// Cuts everything from `position` on, where the batch that ends at or after `offset` begins.
    void truncate(Workbench bench, int position, long offset) {
        bench.writing(log).truncate(position);
        forget(bench, position, offset);
    }

    /// Takes back what was noted and never written: the file has `position` bytes.
    void forget(Workbench bench, int position, long offset) {
        changed = true;
        size = position;
        lastBatchPosition = UNKNOWN;
        index.truncateTo(bench, offset);
        timeIndex.truncateTo(bench, offset);
        if (txnIndex != null) txnIndex.truncateTo(bench, offset);
        modifiedMs = UNKNOWN_TIME;
        boolean keepsMaxTimestamp = maxTimestampPosition != UNKNOWN && maxTimestampPosition < position;
        if (keepsMaxTimestamp) bytesSinceEntry = size - new SegmentSearch(this, bench, size).indexedPosition(offset);
        else recount(bench, maxTimestampPosition != UNKNOWN);
    }

    /// Makes a view look as [#truncate] will leave the segment, and changes no file.
    void narrow(Workbench bench, int position, long offset) {
        size = position;
        index.entries.assumeCount(index.lastAtOrBefore(bench, offset - 1) + 1);
        timeIndex.entries.assumeCount(timeIndex.countBefore(bench, offset));
    }

    /// What can have no entries but the one of its closing, all found again by [#recount], needs no
    /// look at its index files: they are taken for empty and written anew when something is added.
    ///
    /// @return false if it is larger
    boolean assumeNoIndexes(Workbench bench, int indexIntervalBytes) {
        if (size(bench) > indexIntervalBytes) return false;
        index.entries.assumeCount(0);
        timeIndex.entries.assumeCount(0);
        return true;
    }

    /// Finds out from the last index entry on what appending needs to know.
    ///
    /// @return whether all bytes are whole batches
    boolean recount(Workbench bench) {
        return recount(bench, seal != null && seal.maxTimestampMs() >= 0
            && seal.maxTimestampMs() == timeIndex.lastTimestamp(bench));
    }

    private boolean recount(Workbench bench, boolean hasWholeIndex) {
        firstTimestampMs = size(bench) == 0 ? -1 : UNKNOWN_TIME;
        bytesSinceEntry = size - findMaxTimestamp(bench, hasWholeIndex);
        return bench.scan.isAtEnd();
    }

    /// @return whether all bytes were whole batches
    private boolean raiseMaxTimestamp(BatchScan scan) {
        while (scan.next()) {
            Batch batch = scan.batch();
            if (batch.maxTimestamp() > maxTimestampMs) {
                maxTimestampMs = batch.maxTimestamp();
                maxTimestampPosition = scan.position();
                maxTimestampOffset = batch.lastOffset();
            }
        }
        return scan.isAtEnd();
    }

    /// Whether [#close] has something to do.
    boolean isChanged() {
        return changed;
    }

    /// Says the last word to the indexes and makes their files, so that the segment can be left
    /// alone.
    void close(Workbench bench) {
        if (!changed) return;
        if (size(bench) > 0) timeIndex.append(bench, maxTimestamp(bench), maxTimestampOffset);
        index.entries.store(bench, true);
        // Retention and searches believe its last entry. An index that is missing is rebuilt by the next opening.
        if (!timeIndex.entries.store(bench, true)) timeIndex.entries.delete(bench);
        if (txnIndex != null && !txnIndex.store(bench)) {
            throw new DiskFault(DiskFault.Kind.FULL, "no space for " + txnIndex.handle.path, null);
        }
        // Only now: an attempt that found the disk full has to be repeated, or aborted records would be shown.
        changed = false;
    }

    /// Notes what it holds, now that the next segment begins at `end`.
    void seal(Workbench bench, long end) {
        replaceSeal(bench, closedSeal(bench, end));
    }

    /// As above, in a roll.
    void seal(Workbench bench, long end, SpareFiles spares) {
        replaceSeal(bench, closedSeal(bench, end), spares::create);
    }

    private Seal closedSeal(Workbench bench, long end) {
        return new Seal(baseOffset, end, size(bench), abortsChecksum(), Math.max(-1, maxTimestampMs));
    }

    /// The active segment has a seal only for the sake of its transaction index, or if the next opening would have to
    /// read much to confirm its largest timestamp.
    void sealAsActive(Workbench bench) {
        long timestampMs = bytesFromMaxTimestamp() > RECHECKED_BYTES_MAX ? maxTimestampMs : -1;
        if (txnIndex == null && timestampMs < 0) unseal(bench);
        else replaceSeal(bench, new Seal(baseOffset, baseOffset, 0, abortsChecksum(), timestampMs));
    }

    void markLost(Workbench bench, long end) {
        replaceSeal(bench, seal == null ? new Seal(baseOffset, end, Seal.LOST, 0, -1)
            : new Seal(baseOffset, end, Seal.LOST, seal.fullBytes(), seal.maxTimestampMs()));
    }

    /// Whether it was closed with the size that it has now, when the next segment began at `end`.
    boolean matchesSeal(Workbench bench, long end) {
        return seal != null && seal.end() == end && seal.bytes() == size(bench);
    }

    /// Whether it lacks batches that it once had.
    boolean isLost() {
        return seal != null && seal.bytes() == Seal.LOST;
    }

    private void replaceSeal(Workbench bench, Seal next) {
        replaceSeal(bench, next, path -> bench.disk.open(path, Disk.Mode.CREATE).close());
    }

    private void replaceSeal(Workbench bench, Seal next, Consumer<Path> create) {
        if (next.equals(seal)) return;
        Path path = directory.child(next.name());
        try {
            boolean hasFile = seal != null && bench.disk.exists(directory.child(seal.name()));
            if (hasFile) bench.disk.rename(directory.child(seal.name()), path);
            else create.accept(path);
            seal = next;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL || next.bytes() == Seal.LOST) throw fault;
            // The next opening seals it.
            unseal(bench);
        }
    }

    /// Comes before any change of a closed segment, or a crash would make the change look like a loss.
    void unseal(Workbench bench) {
        if (seal != null) bench.disk.delete(directory.child(seal.name()));
        seal = null;
    }

    /// Whether the transaction index is well-formed, and is the one that was sealed.
    boolean hasSealedAborts() {
        if (txnIndex != null && txnIndex.isCorrupt()) return false;
        return seal == null || isLost() || seal.abortsChecksum() == abortsChecksum();
    }

    private long abortsChecksum() {
        return txnIndex == null ? 0 : txnIndex.checksum();
    }

    /// After [#close]: brings the indexes to the platter. Blocks.
    void syncIndexes(Workbench bench) {
        bench.writing(index.entries.handle).sync();
        bench.writing(timeIndex.entries.handle).sync();
        if (txnIndex != null) bench.writing(txnIndex.handle).sync();
    }

    /// Writes what the indexes gathered, as far as the disk has room.
    void store(Workbench bench) {
        index.entries.store(bench, false);
        timeIndex.entries.store(bench, false);
    }

    /// A segment to be read off the loop that owns the original.
    ///
    /// @param written -1 for all of the file
    static Segment view(Path directory, long baseOffset, int written, long maxTimestampMs) {
        Segment view = new Segment(directory, baseOffset, false, 0);
        view.size = written;
        view.maxTimestampMs = maxTimestampMs;
        return view;
    }

    /// Empties the indexes, to be filled by [#note] from the start of the file.
    void beginRebuild(Workbench bench) {
        index.entries.reset(bench);
        timeIndex.entries.reset(bench);
        if (txnIndex != null) txnIndex.truncateTo(bench, 0);
        changed = true;
        size = 0;
        maxTimestampMs = -1;
        maxTimestampPosition = UNKNOWN;
        maxTimestampOffset = baseOffset;
        firstTimestampMs = -1;
        bytesSinceEntry = 0;
    }

    /// Writes what the indexes have gathered, and describes the segment as it is now.
    ///
    /// @return null if no batch ends at `endOffset`, or the transaction index on the disk is not complete
    SegmentPrefix prefix(Workbench bench, long endOffset) {
        int last = lastBatchPosition != UNKNOWN ? lastBatchPosition : find(bench, endOffset - 1, size(bench));
        if (last >= size || txnIndex != null && (txnIndex.isCorrupt() || !txnIndex.store(bench))) return null;
        store(bench);
        return new SegmentPrefix(baseOffset, endOffset, size, last,
            index.entries.count(bench), timeIndex.entries.count(bench), bytesSinceEntry,
            txnIndex == null ? 0 : txnIndex.storedCount(), abortsChecksum(),
            firstTimestampMs, maxTimestamp(bench), maxTimestampOffset, maxTimestampPosition, ordinaryFrom);
    }

    /// Cuts the indexes back to `prefix`, to be filled by [#note] from there on.
    void resumeRebuild(Workbench bench, SegmentPrefix prefix) {
        assert prefix.baseOffset() == baseOffset : prefix;
        index.entries.resetTo(bench, prefix.offsetEntries());
        timeIndex.entries.resetTo(bench, prefix.timeEntries());
        if (txnIndex != null) {
            bench.writing(txnIndex.handle).truncate((long) prefix.aborts() * TxnIndex.ENTRY_BYTES);
            txnIndex = txnIndex.firstEntries(bench, prefix.aborts());
        }
        changed = true;
        size = prefix.bytes();
        lastBatchPosition = prefix.lastBatchPosition();
        maxTimestampMs = prefix.maxTimestampMs();
        maxTimestampPosition = prefix.maxTimestampPosition();
        maxTimestampOffset = prefix.maxTimestampOffset();
        firstTimestampMs = prefix.firstTimestampMs();
        bytesSinceEntry = prefix.bytesSinceEntry();
        ordinaryFrom = prefix.ordinaryFrom();
    }

    /// Its directory goes by another name now. All files are closed.
    void movedTo(Path renamed) {
        directory = renamed;
        log.path = path(SegmentFiles.LOG);
        index.entries.handle.path = path(SegmentFiles.INDEX);
        timeIndex.entries.handle.path = path(SegmentFiles.TIME_INDEX);
        if (txnIndex != null) txnIndex.handle.path = path(SegmentFiles.TXN_INDEX);
    }

    void closeFiles(Workbench bench) {
        bench.close(log);
        bench.close(index.entries.handle);
        bench.close(timeIndex.entries.handle);
        if (txnIndex != null) bench.close(txnIndex.handle);
    }

    /// Renames its files to `.deleted` and adds them to `into`.
    void retire(Workbench bench, List<Path> into) {
        isRetired = true;
        if (txnIndex != null) txnIndex.outdateViews();
        unseal(bench);
        closeFiles(bench);
        for (String suffix : SegmentFiles.ALL) {
            Path path = path(suffix);
            if (!bench.disk.exists(path)) continue;
            Path retired = SegmentFiles.path(directory, baseOffset, suffix + SegmentFiles.DELETED);
            bench.disk.rename(path, retired);
            into.add(retired);
        }
    }

    void write(Workbench bench, int position, ByteBuffer[] gathered, int count) {
        // Opening a deleted file for writing would create it again, with zeros in place of its batches.
        if (position > 0 && (log.file == null || !log.writable) && !bench.disk.exists(log.path)) {
            throw new DiskFault(DiskFault.Kind.MISSING, log.path + " does not exist", null);
        }
        Disk.File file = bench.writing(log);
        if (count == 1) file.write(position, gathered[0]);
        else file.write(position, gathered, count);
    }
}
