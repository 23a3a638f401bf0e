package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.log.OpeningAction.OnEnd;
import moldau.log.OpeningAction.OnFile;
import moldau.log.OpeningAction.OnSnapshot;
import moldau.log.OpeningAction.OnStart;
import moldau.log.journal.Key;
import moldau.wire.batch.Batch;

/// Opens one log from its files. Blocks; used once, on any thread.
///
/// Each step looks, which gives [Finding]s, has the [OpeningTable] decide, and acts. What one step can see depends on
/// what the steps before it have done, so they have this order:
///
/// | step | class |
/// |---|---|
/// | Leftovers go, and an interrupted compaction is finished or undone. | this one, [Swaps] |
/// | Segments are compared with their seals. | [SealCheck] |
/// | The indexes of closed segments are checked. | [IndexCheck] |
/// | The resume point is compared with the files. | [ResumePointCheck] |
/// | The end of the log is looked at, and read as far back as it is in doubt. | this one, [LogRecovery] |
/// | The start offset, the epochs and the producers are fitted to what is left. | this one |
///
/// Whichever step a crash cuts off, the next opening does it again with the same outcome (I5): files are first made
/// right, then trusted.
final class Opening {
    static final int FILES_MAX = 16;

    private final OpeningScene scene;
    private final Log log;
    private final Segments segments;
    private final Workbench bench;
    private final Disk disk;
    private final OpeningHints hints;
    private final SealCheck seals;
    private final Offcuts offcuts;
    private final IndexCheck indexes;
    private final ResumePointCheck resumePoint;
    /// Whether a key shows that the log has had a later segment than any that is there.
    private boolean lacksLastSegment;

    /// What a cut would cost.
    ///
    /// @param isOnlyCopy as [Logs#openOnlyCopy]
    /// @param committedEnd as [Logs#openFlushed]
    record Stakes(boolean isOnlyCopy, long committedEnd) {
        static final Stakes REPLICATED = new Stakes(false, 0);
    }

    /// Where the log was found to end.
    ///
    /// @param producers as of that offset; null if they have not been read
    private record End(long offset, long recoveryPoint, Producers producers, long scannedBytes) {
        boolean isClean() {
            return producers == null;
        }
    }

    /// @param bench of the calling thread
    Opening(Workbench bench, TopicPartition partition, LogSettings settings, OpeningHints hints, Stakes stakes) {
        this(bench, new Log(bench.disk, partition, LogName.live(partition), settings), hints, stakes);
    }

    /// @param log has no segment yet
    Opening(Workbench bench, Log log, OpeningHints hints, Stakes stakes) {
        this.scene = new OpeningScene(log, bench, hints, stakes);
        this.log = log;
        this.segments = log.segments;
        this.bench = bench;
        this.disk = bench.disk;
        this.hints = hints;
        this.seals = new SealCheck(scene);
        this.offcuts = new Offcuts(scene);
        this.indexes = new IndexCheck(scene, offcuts);
        this.resumePoint = new ResumePointCheck(scene);
    }

    /// The rows of the table that have decided something so far.
    Set<OpeningTable> rows() {
        return scene.rows;
    }

    Log run() {
        if (!disk.isDirectory(log.directory())) {
            throw new DiskFault(DiskFault.Kind.MISSING, "no log at " + log.directory(), null);
        }
        log.knownProducers().expire(hints.nowMs(), log.settings().producerExpirationMs());
        sortOutFiles();
        findSegments();
        sortOutSnapshots(Long.MAX_VALUE, Long.MAX_VALUE);
        boolean hasEpochs = readEpochs();
        if (log.settings().isOrWasMirrored()) assumeLowestStart();
        indexes.findGaps();
        if (hints.clean()) indexes.glanceAtClosed();
        End end = fitToStart(findEnd(hasEpochs));
        log.compaction.opened(scene.names, hints.cleanEnd());
        if (!hints.clean() && hints.recoveryPoint() <= 0) PartitionMetadata.writeAgain(disk, log.directory());
        openProducers(end);
        seals.sealAll();
        log.purges().opened(scene.names, hints.cleanEnd());
        log.epochNote().opened(scene.names);
        log.setAside.opened(disk, scene.names);
        log.losses().opened();
        log.losses().compareEnd(hints);
        if (lacksLastSegment) log.losses().lacksFlushedEnd("its last segment is missing");
        log.durable().journaling().resume(segments.active().baseOffset, segments.active().size(bench));
        log.recovered(new Recovered(end.isClean(), end.scannedBytes, offcuts.bytes(), offcuts.segmentCount()));
        log.checkInvariants();
        // The first append would read this on the event loop.
        segments.active().firstTimestamp(bench);
        log.closeFiles(bench);
        return log;
    }

    /// The swaps come first, because a `.log.cleaned` must outlive the swaps that it speaks against.
    private void sortOutFiles() {
        for (Path file : disk.list(log.directory())) {
            if (Key.of(file) instanceof Key key) log.durable().journaling().found(key);
            else scene.names.add(file.name());
        }
        lacksLastSegment = log.durable().journaling().lastFoundBase()
            > scene.names.stream().mapToLong(each -> SegmentFiles.offset(each, SegmentFiles.LOG)).max().orElse(-1);
        if (!hints.clean()) log.durable().removeKeys();
        long unfinishedFrom = Swaps.unfinishedFrom(scene.names);
        for (String name : List.copyOf(scene.names)) {
            long base = Swaps.baseOffset(name);
            if (base < 0) continue;
            boolean isUnfinished = base >= unfinishedFrom;
            sortOut(name, FindingSet.of(Finding.SWAP_OF_SEGMENT).and(Finding.CLEANING_UNFINISHED, isUnfinished));
        }
        for (String name : List.copyOf(scene.names)) sortOut(name, lookAtFile(name));
    }

    private FindingSet lookAtFile(String name) {
        boolean isLeftover = name.endsWith(SegmentFiles.DELETED) || name.endsWith(SegmentFiles.CLEANED)
            || name.endsWith(SegmentFiles.SWAP) || name.endsWith(SmallFile.TEMPORARY);
        boolean isNote = isLeftover && (seals.found(name) || ResumePointCheck.isNote(name)
            || Purges.FILE.matches(name) || CleaningProgress.parse(name) != null || log.losses().givenUp.found(name)
            || log.spareFiles().found(name));
        long indexed = SegmentFiles.offsetOfIndex(name);
        return FindingSet.NONE
            .and(Finding.NOTE, isNote)
            .and(Finding.LEFTOVER, isLeftover)
            .and(Finding.INDEX_WITHOUT_SEGMENT, indexed >= 0 && !scene.has(indexed, SegmentFiles.LOG));
    }

    private void sortOut(String name, FindingSet found) {
        switch (scene.decide(OnFile.class, found)) {
            case KEEP -> { }
            case FINISH_SWAP -> Swaps.finish(disk, log.directory(), scene.names, Swaps.baseOffset(name));
            case DELETE -> {
                scene.names.remove(name);
                disk.delete(log.directory().child(name));
                log.durable().directoryChanged();
            }
        }
    }

    private void findSegments() {
        TreeSet<Long> bases = new TreeSet<>();
        for (String name : scene.names) {
            long base = SegmentFiles.offset(name, SegmentFiles.LOG);
            if (base >= 0) bases.add(base);
            long snapshot = SegmentFiles.offset(name, ProducerSnapshot.SUFFIX);
            if (snapshot >= 0) log.snapshots.found(snapshot);
            log.durable().rollMarkers().found(name);
        }
        seals.addMissing(bases);
        for (long base : bases) {
            Segment segment = new Segment(log.directory(), base, false, hints.nowMs());
            segment.openTxnIndex(bench, scene.has(base, SegmentFiles.TXN_INDEX));
            segments.add(segment);
        }
        if (segments.count() == 0) addFresh(Math.max(0, hints.startOffset()));
        seals.attach();
    }

    private void addFresh(long base) {
        Segment segment = new Segment(log.directory(), base, true, hints.nowMs());
        segment.create(bench);
        segments.add(segment);
        log.durable().directoryChanged();
    }

    /// @return false if the file is missing, empty or no good
    private boolean readEpochs() {
        String text = scene.text(log.directory().child(Epochs.FILE));
        // A file that was cut off within its last number would still parse, and give an epoch a wrong start.
        boolean good = text != null && text.endsWith("\n");
        try {
            log.epochs.read(good ? text : "");
        } catch (Malformed _) {
            log.epochs.clear();
            good = false;
        }
        log.epochs.stored(log.epochs.version());
        return good;
    }

    /// A recovery rewrites the index of aborted transactions, which depends on [KnownProducers#passedBefore]. The exact
    /// start is known only afterwards, so it works with one that cannot be too high.
    private void assumeLowestStart() {
        long stored = TierStartFile.read(disk, log.directory(), scene.names);
        log.tier().opened(stored == TierStartFile.NONE ? Math.max(0, hints.startOffset()) : stored, stored);
    }

    private End findEnd(boolean hasEpochs) {
        Segment active = segments.active();
        FindingSet found = hints.clean() ? lookAtTail() : FindingSet.of(Finding.CRASHED);
        return switch (scene.decide(OnEnd.class, found.and(Finding.EPOCHS_MISSING, !hasEpochs))) {
            case READ_NOTHING -> {
                long end = lastBatch() == null ? active.baseOffset : lastBatch().nextOffset();
                resumePoint.check(segments.recoveredFrom(end));
                yield new End(end, end, null, 0);
            }
            case READ_FROM_RECOVERY_POINT -> recoverFrom(Math.max(0, hints.recoveryPoint()));
            case READ_ACTIVE_SEGMENT -> rereadFrom(active.baseOffset);
            case READ_FROM_LAST_EPOCH ->
                rereadFrom(log.epochs.count() == 0 ? 0 : log.epochs.start(log.epochs.count() - 1));
            case READ_ALL -> rereadFrom(0);
        };
    }

    /// Reads only the batches after the last index entry of the active segment.
    private FindingSet lookAtTail() {
        Segment active = segments.active();
        if (!indexes.trustsActive()) return FindingSet.of(Finding.ACTIVE_INDEX_BAD);
        if (!active.recount(bench)) return FindingSet.of(Finding.TORN_TAIL);
        Batch last = lastBatch();
        // An empty segment cannot show whether the batches before it have epochs.
        if (last == null) return FindingSet.NONE.and(Finding.NO_EPOCH_NEEDED, segments.count() == 1);
        if (!active.mayHold(last, active.baseOffset)) return FindingSet.of(Finding.TORN_TAIL);
        return FindingSet.NONE
            .and(Finding.NO_EPOCH_NEEDED, last.leaderEpoch() < 0)
            .and(Finding.EPOCHS_BEHIND, last.leaderEpoch() > log.epochs.latest());
    }

    /// The batch at which [#lookAtTail] has left the scan; null if the active segment is empty.
    private Batch lastBatch() {
        return segments.active().size(bench) == 0 ? null : bench.scan.batch();
    }

    /// No crash explains what was found, so the resume point is in doubt too.
    private End rereadFrom(long trustedEnd) {
        resumePoint.revoke();
        return recoverFrom(trustedEnd);
    }

    /// @param trustedEnd all below it is on the disk as it should be
    private End recoverFrom(long trustedEnd) {
        log.durable().removeKeys();
        int first = segments.recoveredFrom(trustedEnd);
        // All before a lost segment was flushed, and a scan across it would end the log there.
        for (int i = first; i < segments.count(); i++) if (segments.get(i).isLost()) first = i + 1;
        ResumePointCheck.Stored point = resumePoint.check(first);
        if (point != null) first = segments.indexOf(point.prefix().baseOffset());
        long base = segments.get(first).baseOffset;
        long recoveryPoint = first > 0 ? Math.max(trustedEnd, base) : trustedEnd;
        if (point != null) recoveryPoint = Math.max(recoveryPoint, point.prefix().endOffset());
        indexes.examineBefore(first);
        sortOutSnapshots(recoveryPoint, Long.MAX_VALUE);
        var recovery = new LogRecovery(scene, offcuts, first, producersBefore(base, hints.cleanEnd()));
        // A rebuild of indexes can have found a gap, and the producers of the resume point remember its batches.
        if (log.losses().firstGap() != null) resumePoint.revoke();
        else if (point != null) recovery.skipTo(point);
        recovery.run();
        long end = recovery.endOffset();
        return new End(end, Math.min(recoveryPoint, end), recovery.producers(), recovery.scannedBytes());
    }

    private End fitToStart(End found) {
        long storedStart = TierStartFile.read(disk, log.directory(), scene.names);
        long deletedBefore = TierStartFile.deletedBefore(
            disk, log.directory(), storedStart, Math.max(0, hints.startOffset()), segments.first().baseOffset);
        log.tier().opened(deletedBefore, storedStart);
        long start = Math.max(Math.max(deletedBefore, hints.startOffset()), segments.first().baseOffset);
        FindingSet ofStart = FindingSet.NONE.and(Finding.START_ABOVE_END, start > found.offset);
        End end = switch (scene.decide(OnStart.class, ofStart)) {
            case KEEP -> found;
            case BEGIN_ANEW -> beginAnew(start, found.scannedBytes);
        };
        sortOutSnapshots(Long.MAX_VALUE, end.offset);
        log.epochs.truncateEnd(end.offset + 1);
        log.epochs.truncateStart(log.settings().tiering().isOn() ? deletedBefore : start);
        log.opened(PartitionMetadata.read(scene.text(PartitionMetadata.path(log.directory()))), start, end.offset,
            hints.highWatermark());
        log.durable().opened(end.recoveryPoint, hints.nowMs());
        return end;
    }

    private End beginAnew(long start, long scannedBytes) {
        log.durable().removeKeys();
        List<Path> files = new ArrayList<>();
        while (segments.count() > 0) {
            segments.active().retire(bench, files);
            segments.removeLast();
        }
        log.snapshots.retireAll(disk, files);
        new Removal(disk, files, 0).run();
        log.epochs.clear();
        addFresh(start);
        return new End(start, start, new Producers(), scannedBytes);
    }

    /// @param flushedEnd the offset up to which a flush has covered the snapshots
    /// @param endOffset of the log, as far as it is known
    private void sortOutSnapshots(long flushedEnd, long endOffset) {
        for (long offset : log.snapshots.offsets()) {
            boolean isAtBase = segments.isBase(offset);
            FindingSet found = FindingSet.NONE
                .and(Finding.OUTSIDE_LOG, offset < segments.first().baseOffset || offset > endOffset)
                // The recovery point may have reached the end of a segment before the roll that took the snapshot.
                .and(Finding.FLUSHED, offset < flushedEnd || offset == flushedEnd && !isAtBase)
                .and(Finding.AT_BASE, isAtBase);
            switch (scene.decide(OnSnapshot.class, found)) {
                case KEEP -> { }
                case DELETE -> log.snapshots.deleteFile(disk, offset);
                case SYNC -> syncSnapshot(offset);
            }
        }
    }

    /// What a failed fsync has left in the page cache is dropped, so that the checksum tells about the disk.
    private void syncSnapshot(long offset) {
        try (Disk.File file = disk.open(log.snapshots.path(offset), Disk.Mode.READ)) {
            file.sync();
            file.evict(0);
        }
    }

    /// A recovery begins with the snapshot at a segment's base. An inherited log may have none, and would then be read
    /// from its start each time, where segments may be lost by then. So it gets one.
    private Producers producersBefore(long base, long cleanEnd) {
        Producers before = ProducerReplay.now(log, bench, base, cleanEnd);
        if (lacksSnapshot(base) && before.count() > 0) {
            log.knownProducers().snapshotNow(disk, base, before, hints.nowMs());
        }
        return before;
    }

    /// What is read across a gap is not worth a snapshot.
    private boolean lacksSnapshot(long base) {
        return base > segments.first().baseOffset && !log.snapshots.has(base) && log.losses().firstGap() == null;
    }

    private void openProducers(End end) {
        Producers producers = end.producers;
        // A recovery may have read across a gap, whose batches the snapshot of a clean stop still remembers.
        if (producers == null || log.losses().firstGap() != null) {
            long base = segments.active().baseOffset;
            if (!log.snapshots.has(end.offset) && lacksSnapshot(base)) producersBefore(base, log.cleanEnd());
            producers = ProducerReplay.now(log, bench, end.offset, log.cleanEnd());
        }
        log.knownProducers().found(producers);
        log.snapshots.prune(disk, segments);
        // A corrupt one is deleted here, so that LogTier.lacksPast tells.
        if (log.settings().tiering().isOn()) scene.producersAsOf(segments.first().baseOffset);
    }
}
