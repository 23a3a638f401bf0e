package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;

/// Opens one log from its files. Blocks; used once, on any thread.
///
/// 1. Leftovers go: `.deleted`, `.cleaned`, `.tmp`. A compaction that was cut off is finished or undone ([Swaps]).
/// 2. After an unclean stop each batch is read from the segment of the recovery point on. Its size and checksum must be
///    right, its offsets and epoch no lower than those before. At the first that is wrong the log ends; what follows is
///    set aside in a `.log.cut`. Indexes and epochs of what was read are made anew. What follows the recovery point is
///    read from the disk, and not from the page cache. Before it, an only copy loses just the bad batches ([Excision]).
/// 3. After a clean stop only the end of the last segment is looked at. If there is no good batch, the segment is
///    treated as after an unclean stop.
/// 4. Producers come from the newest snapshot that can be trusted, and from the batches behind it.
/// 5. Segments are compared with their [Seal]s. A transaction index that differs is made anew, and a segment that is
///    missing or too short becomes a [Gap].
///
/// For example: segments begin at 0, 500 and 900, the recovery point is 620, and the machine lost its power while
/// offset 950 was written.
///
/// ```text
///   0 ........ 500 ........ 900 .... 950 ####
///   trusted    read whole   read up to 950, which fails its checksum: the log ends there
/// ```
///
/// Whichever step a crash cuts off, the next opening does it again with the same outcome (I5): files are first made
/// right, then trusted.
final class Opening {
    static final int FILES_MAX = 16;

    private static final String ASIDE = ".log.cut";
    private static final int ASIDE_PIECE_BYTES = 1 << 20;

    private final Disk disk;
    private final LogSettings settings;
    private final OpeningHints hints;
    private final Path directory;
    private final Workbench bench;
    private final Epochs epochs = new Epochs();
    private final Snapshots snapshots;
    private final Log log;
    private final Segments segments;
    private final SealCheck seals;
    private final TreeSet<String> names = new TreeSet<>();

    private long recoveryPoint;
    private long endOffset;
    private long uncutEnd;
    private boolean isOnlyCopy;
    /// Of the newest batch accepted by a recovery.
    private int lastEpoch = -1;
    /// What a recovery read bears traces of compaction.
    private boolean wasCompacted;
    private long scannedBytes;
    private long cutBytes;
    private int droppedSegments;
    /// Producers as of the batches read so far, if they are being kept up.
    private Producers producers;
    private long producersAsOf = -1;

    /// @param bench of the calling thread
    Opening(Workbench bench, TopicPartition partition, LogSettings settings, OpeningHints hints) {
        this(bench, partition, LogName.live(partition), settings, hints);
    }

    /// @param directory if it is not that of a log in use
    Opening(
            Workbench bench, TopicPartition partition, Path directory, LogSettings settings,
            OpeningHints hints) {
        this.disk = bench.disk;
        this.settings = settings;
        this.hints = hints;
        this.directory = directory;
        this.bench = bench;
        this.snapshots = new Snapshots(directory);
        this.log = new Log(disk, partition, directory, settings, epochs, snapshots);
        this.segments = log.segments;
        this.seals = new SealCheck(log, bench, hints);
    }

    /// As [Logs#openFlushed].
    Opening neverCutBelow(long offset) {
        uncutEnd = offset;
        return this;
    }

    /// As [Logs#openOnlyCopy].
    Opening asOnlyCopy() {
        isOnlyCopy = true;
        return this;
    }

    Log run() {
        if (!disk.isDirectory(directory)) {
            throw new DiskFault(DiskFault.Kind.MISSING, "no log at " + directory, null);
        }
        log.knownProducers().expire(hints.nowMs(), settings.producerExpirationMs());
        clearLeftovers();
        findSegments();
        snapshots.dropBefore(disk, segments.first().baseOffset);
        // Without them a recovery has to find the epochs of all batches, wherever it could begin.
        boolean hasEpochs = readEpochs();
        recoveryPoint = hasEpochs ? Math.max(0, hints.recoveryPoint()) : 0;
        if (settings.isOrWasMirrored()) assumeLowestStart();
        findGaps();
        // An empty last segment cannot show whether the batches before it have epochs.
        boolean mayLackEpochs = !hasEpochs && segments.count() > 1 && segments.active().size(bench) == 0;
        boolean clean = hints.clean() && !mayLackEpochs && endsWell();
        if (!clean) recover();
        long storedStart = TierStartFile.read(disk, directory, names);
        long deletedBefore = TierStartFile.deletedBefore(
            disk, directory, storedStart, Math.max(0, hints.startOffset()), segments.first().baseOffset);
        log.tier().opened(deletedBefore, storedStart);
        long start = Math.max(Math.max(deletedBefore, hints.startOffset()), segments.first().baseOffset);
        if (start > endOffset) {
            startAnew(start);
            clean = false;
        }
        snapshots.truncateTo(disk, endOffset);
        epochs.truncateEnd(endOffset + 1);
        epochs.truncateStart(settings.tiering().isOn() ? deletedBefore : start);
        log.opened(topicId(), start, endOffset, asFound(clean));
        log.compaction.opened(names, hints.cleanEnd());
        if (!hints.clean() && hints.recoveryPoint() <= 0) PartitionMetadata.writeAgain(disk, directory);
        openProducers();
        snapshots.prune(disk, segments);
        // A corrupt one is deleted here, so that LogTier.lacksPast tells.
        if (settings.tiering().isOn()) producersOf(0);
        seals.sealAll();
        log.purges().opened(names, hints.cleanEnd());
        log.losses().compareEnd(hints);
        log.recovered(new Recovered(clean, scannedBytes, cutBytes, droppedSegments));
        log.checkInvariants();
        log.closeFiles(bench);
        return log;
    }

    private OpeningHints asFound(boolean clean) {
        return new OpeningHints(clean, recoveryPoint, hints.startOffset(), hints.highWatermark(),
            hints.cleanEnd(), hints.nowMs());
    }

    private void clearLeftovers() {
        for (Path file : disk.list(directory)) names.add(file.name());
        Swaps.finish(disk, directory, names);
        for (String name : List.copyOf(names)) {
            boolean leftover = name.endsWith(SegmentFiles.DELETED)
                || name.endsWith(SegmentFiles.CLEANED)
                || name.endsWith(SmallFile.TEMPORARY);
            boolean isNote = Purges.FILE.matches(name) || CleaningProgress.parse(name) != null;
            if (leftover && !seals.found(name) && !isNote) delete(name);
        }
    }

    private void delete(String name) {
        names.remove(name);
        disk.delete(directory.child(name));
        log.durable().directoryChanged();
    }

    private void findSegments() {
        TreeSet<Long> found = new TreeSet<>();
        for (String name : names) {
            long base = SegmentFiles.offset(name, SegmentFiles.LOG);
            if (base >= 0) found.add(base);
            long snapshot = SegmentFiles.offset(name, ProducerSnapshot.SUFFIX);
            if (snapshot >= 0) snapshots.found(snapshot);
            log.durable().rollMarkers().found(name);
        }
        for (String name : List.copyOf(names)) {
            for (int i = 1; i < SegmentFiles.ALL.length; i++) {
                long base = SegmentFiles.offset(name, SegmentFiles.ALL[i]);
                if (base >= 0 && !found.contains(base)) delete(name);
            }
        }
        seals.addMissing(found);
        for (long base : found) addFound(base);
        if (segments.count() == 0) addFresh(Math.max(0, hints.startOffset()));
        seals.attach();
    }

    /// A lost segment keeps the batches that it still has, or has got back.
    private void findGaps() {
        for (int i = 0; i < segments.count() - 1; i++) {
            Segment segment = segments.get(i);
            if (!segment.isLost()) continue;
            long intactEnd = keepIntactBatches(i);
            long end = segments.get(i + 1).baseOffset;
            if (intactEnd < end) log.losses().add(new Gap(log, segment, intactEnd, end));
            else segment.seal(bench, end);
        }
    }

    /// @return the offset after them
    private long keepIntactBatches(int i) {
        Segment segment = segments.get(i);
        // Thousands of segments may have been deleted, so an empty one must cost no fsync.
        if (segment.size(bench) == 0) {
            segment.beginRebuild(bench);
            return segment.baseOffset;
        }
        bench.reading(segment.log).evict(0);
        long intactEnd = rebuild(i);
        bench.writing(segment.log).truncate(segment.size(bench));
        bench.writing(segment.log).sync();
        return intactEnd;
    }

    /// Rebuilds the indexes of a closed segment. If a corrupt batch stops that, the rest of the segment becomes a gap,
    /// because nothing says which of its transactions were aborted.
    private void reindex(int i) {
        Segment segment = segments.get(i);
        if (segment.isLost()) return;
        int size = segment.size(bench);
        long intactEnd = rebuild(i);
        long end = segments.get(i + 1).baseOffset;
        if (segment.size(bench) == size || intactEnd >= end || isBeforeStart(i + 1)) return;
        refuseToCutFlushed(segment.log.path + " is corrupt at byte " + segment.size(bench));
        segment.markLost(bench, end);
        cut(segment, segment.size(bench), size);
        log.losses().add(new Gap(log, segment, intactEnd, end));
    }

    private boolean hasSealedAborts(Segment segment) {
        if (segment.hasSealedAborts()) return true;
        log.losses().note(segment.path(SegmentFiles.TXN_INDEX) + " was missing or corrupt, and was rebuilt");
        return false;
    }

    private void addFound(long base) {
        Segment segment = new Segment(directory, base, false, hints.nowMs());
        segment.openTxnIndex(bench,
            names.contains(SegmentFiles.name(base, SegmentFiles.TXN_INDEX)));
        segments.add(segment);
    }

    private void addFresh(long base) {
        Segment segment = new Segment(directory, base, true, hints.nowMs());
        segment.create(bench);
        segments.add(segment);
        log.durable().directoryChanged();
    }

    /// @return false if the file is missing, empty or no good
    private boolean readEpochs() {
        String text = text(directory.child(Epochs.FILE));
        // A file that was cut off within its last number would still parse, and give an epoch a wrong start.
        boolean good = text != null && text.endsWith("\n");
        try {
            epochs.read(good ? text : "");
        } catch (Malformed _) {
            epochs.clear();
            good = false;
        }
        epochs.stored(epochs.version());
        return good;
    }

    private String text(Path file) {
        return names.contains(file.name()) ? SmallFile.text(disk, file) : null;
    }

    private Uuid topicId() {
        return PartitionMetadata.read(text(PartitionMetadata.path(directory)));
    }

    /// After a clean stop: whether indexes are there, the last segment ends with whole batches, and
    /// the epochs know the last of them. Looks into no other segment.
    private boolean endsWell() {
        for (int i = 0; i < segments.count(); i++) {
            long base = segments.get(i).baseOffset;
            boolean indexed = names.contains(SegmentFiles.name(base, SegmentFiles.INDEX))
                && names.contains(SegmentFiles.name(base, SegmentFiles.TIME_INDEX));
            boolean last = i == segments.count() - 1;
            indexed = indexed && !hasEmptiedIndex(segments.get(i));
            if (!last && !(indexed && hasSealedAborts(segments.get(i)))) reindex(i);
        }
        Segment active = segments.active();
        boolean small = active.assumeNoIndexes(bench, settings.indexIntervalBytes());
        boolean indexed = small || hasPlausibleIndexes(active, Long.MAX_VALUE);
        if (!indexed || !hasSealedAborts(active) || !active.recount(bench)) {
            recoveryPoint = active.baseOffset;
            return false;
        }
        // Counting walked over all batches behind the last index entry, of which there is one.
        Batch last = active.size(bench) == 0 ? null : bench.scan.batch();
        if (last != null && !follows(active, last, active.baseOffset)) {
            recoveryPoint = active.baseOffset;
            return false;
        }
        endOffset = last == null ? active.baseOffset : last.nextOffset();
        if (last != null && last.leaderEpoch() > epochs.latest()) {
            recoveryPoint = epochs.count() == 0 ? 0 : epochs.start(epochs.count() - 1);
            return false;
        }
        return true;
    }

    /// Every fetch would scan such a segment from its start, on the event loop.
    private boolean hasEmptiedIndex(Segment segment) {
        return segment.size(bench) - Log.UNINDEXED_BYTES_MAX > settings.indexIntervalBytes()
            && segment.index.entries.count(bench) == 0;
    }

    private boolean hasPlausibleIndexes(Segment segment, long endOffset) {
        boolean there = names.contains(SegmentFiles.name(segment.baseOffset, SegmentFiles.INDEX))
            && names.contains(SegmentFiles.name(segment.baseOffset, SegmentFiles.TIME_INDEX));
        return there && hasSealedAborts(segment) && !hasEmptiedIndex(segment)
            && segment.index.isPlausible(bench, segment.size(bench), endOffset)
            && segment.timeIndex.isPlausible(bench, endOffset)
            && (segment.txnIndex == null
                || segment.txnIndex.isPlausible(bench, segment.baseOffset, endOffset));
    }

    /// A recovery rewrites the index of aborted transactions, which depends on [KnownProducers#passedBefore]. The exact
    /// start is known only afterwards, so it works with one that cannot be too high.
    private void assumeLowestStart() {
        long stored = TierStartFile.read(disk, directory, names);
        log.tier().opened(stored == TierStartFile.NONE ? Math.max(0, hints.startOffset()) : stored, stored);
    }

    private void recover() {
        int from = segments.recoveredFrom(recoveryPoint);
        // All before a lost segment was flushed, and a scan across it would end the log there.
        for (int i = from; i < segments.count(); i++) if (segments.get(i).isLost()) from = i + 1;
        if (from > 0) recoveryPoint = Math.max(recoveryPoint, segments.get(from).baseOffset);
        for (int i = 0; i < from; i++) {
            if (!hasPlausibleIndexes(segments.get(i), segments.get(i + 1).baseOffset)) reindex(i);
        }
        // What producers did before the first segment is only in the snapshot at its base. That snapshot is trusted if
        // the log is tiered, or if the stored recovery point covers it, even when missing epochs force a full scan.
        long first = segments.first().baseOffset;
        long kept = settings.tiering().isOn() || first <= hints.recoveryPoint() ? first : 0;
        snapshots.truncateTo(disk, Math.max(recoveryPoint, kept));
        beginProducers(segments.get(from).baseOffset);
        if (needsSnapshotAt(producersAsOf)) snapshotDurably(producersAsOf, producers);
        endOffset = segments.get(from).baseOffset;
        for (int i = from; i < segments.count(); i++) {
            if (!follows(i, i > from)) {
                dropFrom(i);
                break;
            }
            if (!rescan(i) && !isBeforeStart(i + 1)) {
                dropFrom(i + 1);
                break;
            }
        }
        // The scan began below the point up to which all was on the platter: it cannot end there.
        recoveryPoint = Math.min(recoveryPoint, endOffset);
        log.durable().doubted();
    }

    /// Whether segment `i` goes on where the one before ended. After a crash an older file may be
    /// back that was cut away (it begins below), or the end before it may be lost (it begins
    /// above).
    private boolean follows(int i, boolean hasBefore) {
        if (!hasBefore) return true;
        long base = segments.get(i).baseOffset;
        if (base <= endOffset) return base == endOffset;
        Segment before = segments.get(i - 1);
        if (before.seal != null && before.seal.isOfClosedSegment() && !isBeforeStart(i)) {
            return before.seal.end() == base && before.seal.bytes() == before.size(bench);
        }
        return isBeforeStart(i) || !isKnownLoss(base) && mayLackBatches(base);
    }

    /// Whether a gap before `base` cannot be the work of compaction. A marker below the recovery point is a leftover,
    /// and Apache Kafka may have compacted the log since.
    private boolean isKnownLoss(long base) {
        return base > hints.recoveryPoint() && log.durable().rollMarkers().has(base);
    }

    /// Whether all before segment `i` was deleted by request or by age: nobody misses it.
    private boolean isBeforeStart(int i) {
        return i < segments.count() && segments.get(i).baseOffset <= hints.startOffset();
    }

    /// Whether compaction may have removed the last batches before `base`. [Cleaning] leaves no such gaps;
    /// Apache Kafka's does, and ours did. The topic's policy may have changed since, so it is no proof that
    /// there was none: what was noted then, and what was read just now, count as well.
    private boolean mayLackBatches(long base) {
        return settings.compacts() || base <= hints.cleanEnd() || wasCompacted;
    }

    private void beginProducers(long upTo) {
        producers = new Producers();
        long asOf = snapshots.load(disk, upTo, hints.cleanEnd(), producers, log.losses());
        replay(log, bench, producers, Math.max(asOf, segments.first().baseOffset), upTo);
        producersAsOf = upTo;
    }

    /// Reads all of segment `i`, cuts it at the first wrong batch, rebuilds what hangs on it.
    ///
    /// @return whether nothing was cut
    private boolean rescan(int i) {
        Segment segment = segments.get(i);
        int size = segment.size(bench);
        // The producers may have been read across a gap, whose batches a flushed snapshot still remembers.
        if (log.losses().firstGap() != null && snapshots.has(segment.baseOffset)) beginProducers(segment.baseOffset);
        // No flush covers the snapshot of the segment that the recovery begins with, so it is never written here. One
        // that exists is durable, and a tiered log that needs a missing one has a flush write it.
        if (segment.baseOffset != producersAsOf) snapshots.write(disk, segment.baseOffset, producers);
        segment.beginRebuild(bench);
        endOffset = Math.max(endOffset, segment.baseOffset);
        acceptUpTo(hints.recoveryPoint(), segment, size);
        while (segment.size(bench) < size && excise(i, size)) {
            size = (int) bench.reading(segment.log).size();
            acceptUpTo(hints.recoveryPoint(), segment, size);
        }
        if (segment.size(bench) < size) {
            // The process may have ended because an fsync of these batches failed.
            bench.reading(segment.log).evict(segment.size(bench));
            acceptUpTo(Long.MAX_VALUE, segment, size);
        }
        int good = segment.size(bench);
        boolean last = i == segments.count() - 1;
        scannedBytes += size;
        if (good < size) cut(segment, good, size);
        if (!last && (good == size || isBeforeStart(i + 1))) segment.close(bench);
        else segment.store(bench);
        return good == size;
    }

    /// Goes on reading a segment whose file has `size` bytes, up to `offset` or the first wrong batch.
    private void acceptUpTo(long offset, Segment segment, int size) {
        BatchScan scan = bench.scan.over(
            bench.reading(segment.log), segment.size(bench), size, bench.scan.windowBytesMax());
        do {
            while (endOffset < offset && scan.next() && accept(segment, scan)) endOffset = scan.batch().nextOffset();
        } while (endOffset < offset && segment.size(bench) < size && blank(segment, size));
    }

    /// No crash tears what was flushed. So corruption below the recovery point says nothing against the later batches,
    /// and a log that no other replica can complete keeps them.
    ///
    /// @return whether the corrupt bytes at which the scan of segment `i` has stopped were removed
    private boolean excise(int i, int size) {
        if (!isOnlyCopy || endOffset >= hints.recoveryPoint()) return false;
        Segment segment = segments.get(i);
        long[] resumesAt = {segments.endOf(i, Long.MAX_VALUE)};
        int good = new GoodAgain(bench.reading(segment.log), size).nextIntact(segment.size(bench), batch -> {
            boolean fits = batch.baseOffset() > endOffset && batch.baseOffset() <= hints.recoveryPoint()
                && follows(segment, batch, endOffset) && batch.leaderEpoch() >= lastEpoch;
            if (fits) resumesAt[0] = batch.baseOffset();
            return fits;
        });
        if (resumesAt[0] > hints.recoveryPoint()) return false;
        new Excision(bench, segment).remove(segment.size(bench), good == GoodAgain.NOWHERE ? size : good, size);
        if (good == GoodAgain.NOWHERE) segment.seal(bench, resumesAt[0]);
        log.losses().lost(endOffset, resumesAt[0], "they were corrupt, and it has no other replica");
        return true;
    }

    /// Bytes that are no batch, and of which all records were deleted, end no log: where they reach no further
    /// than to its start an empty batch takes their place, and the scan goes on there.
    ///
    /// @return false if they reach further
    private boolean blank(Segment segment, int size) {
        long start = hints.startOffset();
        if (endOffset >= start) return false;
        int from = segment.size(bench);
        Disk.File file = bench.writing(segment.log);
        long[] next = {0};
        int good = new GoodAgain(file, size).behind(from, batch -> {
            next[0] = batch.baseOffset();
            return next[0] > endOffset && next[0] <= start && follows(segment, batch, endOffset);
        });
        if (good == GoodAgain.NOWHERE) return false;
        ByteBuffer header = GoodAgain.blank(file, from, good, endOffset, next[0]);
        if (header == null) return false;
        file.write(from, header);
        bench.scan.over(file, from, size, bench.scan.windowBytesMax());
        return true;
    }

    private boolean accept(Segment segment, BatchScan scan) {
        Batch batch = scan.batch();
        boolean ordered = follows(segment, batch, endOffset)
            && (batch.leaderEpoch() < 0 || batch.leaderEpoch() >= lastEpoch);
        if (!ordered || !scan.isIntact()) return false;
        // A crash leaves no gap within a segment.
        wasCompacted |= !batch.isLegacy()
            && (batch.baseOffset() > endOffset || batch.recordCount() <= batch.lastOffsetDelta());
        segment.note(bench, batch, settings.indexIntervalBytes());
        // Control batches are small: they fit the window that isIntact left them in.
        AbortedTransaction aborted = producers.take(batch, log.knownProducers().passedBefore());
        producers.replayed(batch, log.knownProducers().expiredMs());
        if (aborted != null) segment.noteAborted(bench, aborted);
        noteEpoch(batch);
        lastEpoch = Math.max(lastEpoch, batch.leaderEpoch());
        return true;
    }

    /// Whether the offsets of a batch can stand in a segment after those before `endOffset`. No
    /// checksum covers a base offset.
    private static boolean follows(Segment segment, Batch batch, long endOffset) {
        long last = batch.lastOffset();
        return last >= batch.baseOffset()
            && (batch.isLegacy() ? last : batch.baseOffset()) >= endOffset
            && last - segment.baseOffset <= Integer.MAX_VALUE;
    }

    private void noteEpoch(Batch batch) {
        int epoch = batch.leaderEpoch();
        if (epoch < 0 || epochs.at(batch.baseOffset()) == epoch) return;
        epochs.truncateEnd(batch.baseOffset());
        if (epoch > epochs.latest()) epochs.begin(epoch, batch.baseOffset());
    }

    /// Keeps what is cut off beside the log, for people, and makes the cut.
    private void cut(Segment segment, int good, int size) {
        refuseToCutFlushed(segment.log.path + " is corrupt at byte " + good);
        cutBytes += size - good;
        Disk.File from = bench.reading(segment.log);
        ByteBuffer piece = ByteBuffer.allocate(Math.min(size - good, ASIDE_PIECE_BYTES));
        ByteBuffer zeros = ByteBuffer.allocate(piece.capacity());
        try (Disk.File aside = disk.open(segment.path(ASIDE), Disk.Mode.CREATE)) {
            for (long at = good; at < size; at += piece.capacity()) {
                from.read(at, piece.clear());
                // A segment that Apache Kafka has preallocated ends with up to a gigabyte of zeros.
                if (piece.flip().equals(zeros) && at > good) break;
                aside.write(at - good, piece);
            }
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
        bench.writing(segment.log).truncate(good);
        log.durable().directoryChanged();
    }

    private void refuseToCutFlushed(String what) {
        if (endOffset < uncutEnd) throw new DiskFault(DiskFault.Kind.ROTTEN, what + ", at offset " + endOffset, null);
    }

    /// Segments from `from` on are no part of the log. Their batches stay as `.cut` files.
    private void dropFrom(int from) {
        refuseToCutFlushed("batches are missing");
        List<Path> files = new ArrayList<>();
        while (segments.count() > Math.max(from, 1)) {
            Segment dropped = segments.active();
            snapshots.retire(disk, dropped.baseOffset, files);
            dropped.closeFiles(bench);
            if (disk.exists(dropped.log.path)) disk.rename(dropped.log.path, dropped.path(ASIDE));
            dropped.retire(bench, files);
            droppedSegments++;
            segments.removeLast();
        }
        new Removal(disk, files, 0).run();
        log.durable().directoryChanged();
    }

    /// Makes the indexes of a segment below the recovery point anew, as far as its batches are in
    /// order. No flush of the log comes by here again, so they are brought to the platter at once; and as
    /// long as they are not all there the time index has another name, so that the next opening begins
    /// again.
    ///
    /// @return the offset after those batches
    private long rebuild(int i) {
        Segment segment = segments.get(i);
        int size = segment.size(bench);
        // Before the scan begins: this scans too, and the bench has one scan.
        Producers before = producersOf(i);
        Path timeIndex = segment.path(SegmentFiles.TIME_INDEX);
        if (disk.exists(timeIndex)) disk.delete(timeIndex);
        disk.syncDirectory(directory);
        Handle times = segment.timeIndex.entries.handle;
        bench.close(times);
        times.path = segment.path(SegmentFiles.TIME_INDEX + SmallFile.TEMPORARY);
        segment.beginRebuild(bench);
        BatchScan scan = bench.scan.over(bench.reading(segment.log), 0, size,
            BatchScan.LOOKUP_BYTES);
        long end = segment.baseOffset;
        while (scan.next() && follows(segment, scan.batch(), end)) {
            // A crash can tear the batches that a lost segment was getting back.
            if (segment.isLost() && !scan.isIntact()) break;
            if (scan.batch().isTransactional() && scan.isCorrupt()) break;
            scan.load();
            Batch batch = scan.batch();
            end = batch.nextOffset();
            segment.note(bench, batch, settings.indexIntervalBytes());
            AbortedTransaction aborted = before.take(batch, log.knownProducers().passedBefore());
            before.keep();
            if (aborted != null) segment.noteAborted(bench, aborted);
        }
        segment.close(bench);
        // On a full disk the time index stays missing, so that the next opening tries again.
        boolean hasTimes = disk.exists(times.path);
        segment.syncIndexes(bench);
        disk.syncDirectory(directory);
        bench.close(times);
        if (hasTimes) disk.rename(times.path, timeIndex);
        else disk.delete(times.path);
        times.path = timeIndex;
        disk.syncDirectory(directory);
        return end;
    }

    private Producers producersOf(int i) {
        Producers before = new Producers();
        long base = segments.get(i).baseOffset;
        long asOf = snapshots.load(disk, base, hints.cleanEnd(), before, log.losses());
        replay(log, bench, before, Math.max(asOf, segments.first().baseOffset), base);
        return before;
    }

    /// The start was raised above the end: nothing here may be read any more.
    private void startAnew(long start) {
        List<Path> files = new ArrayList<>();
        while (segments.count() > 0) {
            segments.active().retire(bench, files);
            segments.removeLast();
        }
        snapshots.retireAll(disk, files);
        new Removal(disk, files, 0).run();
        epochs.clear();
        addFresh(start);
        endOffset = start;
        recoveryPoint = start;
        producers = new Producers();
        producersAsOf = start;
    }

    /// A recovery begins with the snapshot at a segment's base. An inherited log may have none, and would then be read
    /// from its start, where batches may be lost or compacted away by then.
    private boolean needsSnapshotAt(long base) {
        return base > segments.first().baseOffset && !snapshots.has(base) && log.losses().firstGap() == null;
    }

    private void snapshotAtActiveSegment() {
        long base = segments.active().baseOffset;
        if (!needsSnapshotAt(base)) return;
        var before = new Producers();
        loadProducers(log, bench, before, base);
        snapshotDurably(base, before);
    }

    private void snapshotDurably(long base, Producers before) {
        if (before.sorted().length == 0) return;
        snapshots.write(disk, base, before);
        if (!snapshots.has(base)) return;
        try (Disk.File file = disk.open(snapshots.path(base), Disk.Mode.READ)) {
            file.sync();
        }
        disk.syncDirectory(directory);
    }

    private void openProducers() {
        // A recovery may have read across a gap, whose batches a later snapshot still remembers.
        if (producersAsOf < 0 || log.losses().firstGap() != null) {
            if (!snapshots.has(endOffset)) snapshotAtActiveSegment();
            producers = new Producers();
            loadProducers(log, bench, producers, endOffset);
        }
        producers.transactions.committed(log.highWatermark());
        log.knownProducers().are(producers);
    }

    /// Brings `producers`, empty, to the state as of `upTo`: from a snapshot and the batches behind
    /// it.
    static void loadProducers(Log log, Workbench bench, Producers producers, long upTo) {
        long asOf = log.snapshots.load(bench.disk, upTo, log.cleanEnd(), producers, log.losses());
        replay(log, bench, producers, Math.max(asOf, log.segments.first().baseOffset), upTo);
    }

    /// Feeds the batches of `[from, upTo)` to `producers`.
    private static void replay(Log log, Workbench bench, Producers producers, long from,
        long upTo) {
        // What is behind the end may be noted and not yet written.
        if (from >= upTo) return;
        Segments segments = log.segments;
        KnownProducers known = log.knownProducers();
        for (int i = Math.max(0, segments.floor(from)); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (segment.baseOffset >= upTo) return;
            int size = segment.size(bench);
            int start = from <= segment.baseOffset ? 0 : segment.find(bench, from, size);
            BatchScan scan = segment.scan(bench, start, size);
            while (scan.next() && scan.batch().baseOffset() < upTo) {
                ProducerReplay.take(scan, producers, known.passedBefore(), known.expiredMs());
            }
        }
    }
}
