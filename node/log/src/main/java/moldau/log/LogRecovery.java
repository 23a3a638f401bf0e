package moldau.log;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.log.OpeningAction.OnFallingEpoch;
import moldau.log.OpeningAction.OnNextSegment;
import moldau.log.OpeningAction.OnSnapshot;
import moldau.log.OpeningAction.OnStop;
import moldau.wire.batch.Batch;

/// Reads the end of a log batch by batch, for an [Opening]. A batch counts if its size and checksum are right, and its
/// offsets follow those before. The indexes and epochs of what is read are made anew.
///
/// For example: segments begin at 0, 500 and 900, the recovery point is 620, and the machine lost its power while
/// offset 950 was written.
///
/// ```text
///   0 ........ 500 ........ 900 .... 950 ####
///   trusted    read whole   read up to 950, which fails its checksum: the log ends there
/// ```
///
/// With a [ResumePoint] at 930, it would read only from there.
final class LogRecovery {
    private final OpeningScene scene;
    private final Offcuts offcuts;
    private final Log log;
    private final Segments segments;
    private final Workbench bench;
    private final OpeningHints hints;
    private final int first;
    /// As their file had them.
    private final Epochs storedEpochs = new Epochs();
    /// The part of the first segment that is not read; null if all of it is.
    private SegmentPrefix skipped;
    /// As of the batches that were accepted so far.
    private Producers producers;
    private long endOffset;
    private int lastEpoch = -1;
    /// The offset after the latest batch that bears traces of compaction; 0 if there was none.
    private long compactedEnd;
    private long scannedBytes;

    /// The first intact batch after bad bytes.
    ///
    /// @param position the size of the file if the next segment begins with it
    private record Resumption(int position, long offset) {}

    /// @param first the index of the segment to begin with
    /// @param producers as of its base offset
    LogRecovery(OpeningScene scene, Offcuts offcuts, int first, Producers producers) {
        this.scene = scene;
        this.offcuts = offcuts;
        this.log = scene.log;
        this.segments = scene.segments;
        this.bench = scene.bench;
        this.hints = scene.hints;
        this.first = first;
        this.producers = producers;
        this.endOffset = segments.get(first).baseOffset;
        storedEpochs.become(log.epochs);
    }

    /// Begins at a resume point in the first segment, instead of at its base.
    void skipTo(ResumePointCheck.Stored point) {
        skipped = point.prefix();
        producers = point.producers();
        endOffset = skipped.endOffset();
        lastEpoch = log.epochs.at(endOffset - 1);
    }

    long endOffset() {
        return endOffset;
    }

    Producers producers() {
        return producers;
    }

    long scannedBytes() {
        return scannedBytes - (skipped == null ? 0 : skipped.bytes());
    }

    void run() {
        for (int i = first; i < segments.count(); i++) {
            if (i > first && scene.decide(OnNextSegment.class, lookAtNext(i)) == OnNextSegment.END_LOG) {
                endBefore(i);
            } else if (!read(i)) {
                endBefore(i + 1);
            }
        }
        log.durable().doubted();
    }

    private void endBefore(int i) {
        offcuts.permit(endOffset, "batches are missing, at offset " + endOffset);
        offcuts.cutSegments(i);
    }

    private FindingSet lookAtNext(int i) {
        long base = segments.get(i).baseOffset;
        Segment before = segments.get(i - 1);
        boolean isSealed = before.seal != null && before.seal.isOfClosedSegment();
        return FindingSet.NONE
            .and(Finding.CONTIGUOUS, base == endOffset)
            .and(Finding.OVERLAPS, base < endOffset)
            .and(Finding.BELOW_START, scene.isBelowStart(i - 1))
            .and(Finding.SEALED, isSealed)
            .and(Finding.SEAL_CONFIRMS, before.matchesSeal(bench, base))
            // A marker below the recovery point is a leftover, and Apache Kafka may have compacted the log since.
            .and(Finding.ROLL_MARKER, base > hints.recoveryPoint() && log.durable().rollMarkers().has(base))
            // The topic's policy may have changed, so it is no proof that the log was never compacted.
            .and(Finding.COMPACTED, log.settings().compacts() || base <= hints.cleanEnd() || compactedEnd > 0);
    }

    /// @return false if the log ends within segment `i`
    private boolean read(int i) {
        Segment segment = segments.get(i);
        int size = segment.size(bench);
        enter(i);
        acceptUpTo(hints.recoveryPoint(), segment, size);
        boolean isCached = true;
        while (segment.size(bench) < size) {
            boolean isAtPoint = isCached && endOffset >= hints.recoveryPoint();
            ByteBuffer blank = isAtPoint ? null : blankFor(segment, size);
            Resumption resumption = isAtPoint ? null : flushedResumption(i, size);
            OnStop action = scene.decide(OnStop.class, FindingSet.NONE
                .and(Finding.CACHED, isCached)
                .and(Finding.AT_RECOVERY_POINT, isAtPoint)
                .and(Finding.ONLY_DELETED_RECORDS, blank != null)
                .and(Finding.ONLY_COPY, scene.stakes.isOnlyCopy())
                .and(Finding.RESUMES_FLUSHED, resumption != null)
                .and(Finding.BELOW_START, scene.isBelowStart(i)));
            switch (action) {
                case READ_FROM_DISK -> {
                    bench.reading(segment.log).evict(segment.size(bench));
                    isCached = false;
                }
                case BLANK -> bench.writing(segment.log).write(segment.size(bench), blank);
                case EXCISE -> size = excise(segment, resumption, size);
                case END_SEGMENT, END_LOG -> {
                    offcuts.permit(endOffset,
                        segment.log.path + " is corrupt at byte " + segment.size(bench) + ", at offset " + endOffset);
                    offcuts.cutRest(segment, size);
                    leave(segment, size, action == OnStop.END_SEGMENT);
                    return action == OnStop.END_SEGMENT;
                }
            }
            acceptUpTo(isCached ? hints.recoveryPoint() : Long.MAX_VALUE, segment, size);
        }
        leave(segment, size, segment != segments.active());
        return true;
    }

    /// Begins with segment `i`, whose indexes lose all that will be read.
    private void enter(int i) {
        Segment segment = segments.get(i);
        if (i > first) meetSnapshot(segment.baseOffset);
        if (i == first && skipped != null) segment.resumeRebuild(bench, skipped);
        else segment.beginRebuild(bench);
        endOffset = Math.max(endOffset, segment.baseOffset);
    }

    /// A snapshot knows more than the batches before it, of which compaction or a loss may have taken some. So it is
    /// believed once the log is known to reach it, and is written only where it is missing.
    private void meetSnapshot(long base) {
        if (log.snapshots.has(base) && isOfOtherBatches(base)) log.snapshots.deleteFile(scene.disk, base);
        if (log.snapshots.has(base)) {
            Transactions ended = producers.transactions;
            ended.committed(hints.highWatermark());
            producers = scene.producersAsOf(base);
            producers.transactions.addEnded(ended);
        }
        if (!log.snapshots.has(base)) log.knownProducers().snapshotNow(scene.disk, base, producers, hints.nowMs());
    }

    private boolean isOfOtherBatches(long snapshotOffset) {
        int stored = storedEpochs.at(endOffset - 1);
        return OnSnapshot.DELETE == scene.decide(OnSnapshot.class, FindingSet.of(Finding.AT_BASE)
            .and(Finding.FLUSHED, hints.clean() || snapshotOffset <= hints.recoveryPoint())
            .and(Finding.OTHER_EPOCH_STORED, stored >= 0 && lastEpoch >= 0 && stored != lastEpoch));
    }

    private void leave(Segment segment, int size, boolean isClosed) {
        scannedBytes += size;
        if (isClosed) segment.close(bench);
        else segment.store(bench);
    }

    /// Goes on reading a segment whose file has `size` bytes, up to `offset` or the first wrong batch.
    private void acceptUpTo(long offset, Segment segment, int size) {
        BatchScan scan = bench.scan.over(
            bench.reading(segment.log), segment.size(bench), size, bench.scan.windowBytesMax());
        while (endOffset < offset && scan.next() && isInOrder(segment, scan.batch()) && scan.isIntact()) {
            accept(segment, scan.batch());
        }
    }

    private boolean isInOrder(Segment segment, Batch batch) {
        if (!segment.mayHold(batch, endOffset)) return false;
        return !hasFallingEpoch(batch) || scene.decide(OnFallingEpoch.class, FindingSet.NONE
            .and(Finding.FLUSHED, batch.nextOffset() <= hints.recoveryPoint())
            .and(Finding.HIGHER_EPOCH_STORED, storedEpochs.at(batch.baseOffset()) >= lastEpoch))
            == OnFallingEpoch.ACCEPT;
    }

    private boolean hasFallingEpoch(Batch batch) {
        return batch.leaderEpoch() >= 0 && batch.leaderEpoch() < lastEpoch;
    }

    private void accept(Segment segment, Batch batch) {
        // A crash leaves no hole within a segment.
        boolean lacksOffsets = batch.baseOffset() > endOffset || batch.recordCount() <= batch.lastOffsetDelta();
        if (lacksOffsets && !batch.isLegacy()) compactedEnd = batch.nextOffset();
        segment.note(bench, batch, log.settings().indexIntervalBytes());
        // Control batches are small: they fit the window that isIntact left them in.
        AbortedTransaction aborted = producers.take(batch, log.knownProducers().passedBefore());
        producers.replayed(batch, log.knownProducers().expiredMs());
        if (aborted != null) segment.noteAborted(bench, aborted);
        noteEpoch(batch);
        endOffset = batch.nextOffset();
    }

    private void noteEpoch(Batch batch) {
        int epoch = hasFallingEpoch(batch) ? lastEpoch : batch.leaderEpoch();
        lastEpoch = Math.max(lastEpoch, epoch);
        if (epoch < 0 || log.epochs.at(batch.baseOffset()) == epoch) return;
        log.epochs.truncateEnd(batch.baseOffset());
        if (epoch > log.epochs.latest()) log.epochs.begin(epoch, batch.baseOffset());
    }

    /// The header of an empty batch that spans the bad bytes; null unless all their records were deleted.
    private ByteBuffer blankFor(Segment segment, int size) {
        long start = hints.startOffset();
        if (endOffset >= start) return null;
        int from = segment.size(bench);
        Disk.File file = bench.reading(segment.log);
        long[] next = {0};
        int good = new GoodAgain(file, size).behind(from, batch -> {
            next[0] = batch.baseOffset();
            return next[0] > endOffset && next[0] <= start && segment.mayHold(batch, endOffset);
        });
        return good == GoodAgain.NOWHERE ? null : GoodAgain.blank(file, from, good, endOffset, next[0]);
    }

    /// Where the flushed batches go on after the bad bytes of segment `i`; null if they do not. The search may read
    /// the whole file, so only a log without other replicas makes it.
    private Resumption flushedResumption(int i, int size) {
        if (!scene.stakes.isOnlyCopy() || endOffset >= hints.recoveryPoint()) return null;
        Segment segment = segments.get(i);
        long[] offset = {segments.endOf(i, Long.MAX_VALUE)};
        int good = new GoodAgain(bench.reading(segment.log), size).nextIntact(segment.size(bench), batch -> {
            boolean fits = batch.baseOffset() > endOffset && batch.baseOffset() <= hints.recoveryPoint()
                && segment.mayHold(batch, endOffset) && batch.leaderEpoch() >= lastEpoch;
            if (fits) offset[0] = batch.baseOffset();
            return fits;
        });
        return offset[0] > hints.recoveryPoint() ? null
            : new Resumption(good == GoodAgain.NOWHERE ? size : good, offset[0]);
    }

    /// @return the size of the file afterwards
    private int excise(Segment segment, Resumption resumption, int size) {
        int good = segment.size(bench);
        new Excision(bench, segment).remove(good, resumption.position, size);
        scene.names.add(segment.path(SetAsideFiles.CORRUPT).name());
        if (resumption.position == size) segment.seal(bench, resumption.offset);
        log.losses().lost(endOffset, resumption.offset, "they were corrupt, and it has no other replica");
        return size - (resumption.position - good);
    }
}
