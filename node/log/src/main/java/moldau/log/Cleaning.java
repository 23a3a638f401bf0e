package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import moldau.base.Buffers;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// One compaction of a log: of the records below a point the last of each key is kept (KIP-58).
///
/// Planned on the loop ([Log#cleaning]), and run off it. It finds the keys of the dirty part, and then rewrites one
/// group of segments after the other. Each is put in place on the loop ([Log#cleaned]) before the next begins, so the
/// disk needs room for one group, and an interrupted cleaning leaves a [CleaningProgress] for the next.
///
/// ```text
///     cleaned before         dirty                 not yet: active segment, open transactions, too young
///   |----------------------|---------------------|-------------------------
///                          firstDirty            upTo
///   rewritten: a record goes if its key comes again below upTo, if it was aborted, if it is an old
///   tombstone
/// ```
///
/// `upTo` may lie within a segment. What follows it there is not judged: it is taken over as it is, with the entries
/// of its aborted transactions.
///
/// Segments that became small are written into one. Of its last batch the header stays even if no record
/// does, so that each segment ends where the next begins: a recovery takes a gap there for a loss, and the
/// topic's policy may be another one by then. Output goes to `.cleaned` files, synced before
/// they are put in place; [Swaps] tells what a crash makes of them.
public final class Cleaning {
    private static final int FILES_MAX = 16;
    private static final int BUFFER_BYTES_MIN = 8 << 10;
    /// A group is put in place in one turn of the event loop. A later cleaning merges small results further.
    private static final int GROUP_SEGMENTS_MAX = 2 * Segments.RETIRED_PER_TURN;
    /// A group takes no further segment once it has read this much, so that an interruption loses little work.
    private static final long GROUP_SOURCE_BYTES_MAX = 1 << 30;
    /// A disk is short of room if less than this part of it is free.
    private static final double FREE_SHARE_MIN = 0.2;

    /// What one cleaning may use.
    ///
    /// @param keysMax distinct keys in one run; dirty records beyond wait for the next
    /// @param loadFactor how full the table of keys may get, up to 1
    /// @param bufferBytes to read and to write, together
    /// @param unpackedBytesMax of one batch
    public record Limits(int keysMax, double loadFactor, int bufferBytes, long unpackedBytesMax) {
        private static final double LOAD_FACTOR_MIN = 0.01;
        private static final int BUFFER_BYTES = 512 << 10;

        public Limits(int keysMax, long unpackedBytesMax) {
            this(keysMax, 0.75, BUFFER_BYTES, unpackedBytesMax);
        }

        /// @param tableBytes for the table of keys
        public static Limits of(long tableBytes, double loadFactor, int bufferBytes) {
            double load = Math.clamp(loadFactor, LOAD_FACTOR_MIN, 1);
            long slots = Math.min(tableBytes / KeyOffsets.ENTRY_BYTES, KeyOffsets.SLOTS_MAX);
            return new Limits((int) Math.max(1, slots * load), load, bufferBytes, Records.UNPACKED_BYTES_MAX);
        }
    }

    private enum Phase { BEGINNING, FINDING_KEYS, REWRITING, OVER }

    /// [LogCompaction#edits] when it was planned.
    private final int edits;
    private final LogView sources;
    /// Those that are rewritten, and not yet in place.
    private final List<CleanedGroup> groups = new ArrayList<>();
    private final Disk disk;
    private final Path directory;
    private final LogSettings settings;
    private final Limits limits;
    private final long firstDirty;
    private final long nowMs;
    private final long rewriteFrom;
    private final Supplier<List<AbortedTransaction>> abortsOnDisk;
    private final FrozenProducers producers;
    private final Workbench bench;
    private final BatchScan scan;
    private final ByteBuffer out;
    private final Records records = Records.withinHeap();
    private final BatchCleaner cleaner;
    /// What stands for the batches that were dropped at the end of the result; null for none.
    private ByteBuffer tail;
    private long upTo;

    private Phase phase = Phase.BEGINNING;
    private List<AbortedTransaction> aborted;
    /// No local variable holds it across disk I/O, so that [#cancel] frees it while a piece is blocked.
    private volatile KeyOffsets newest;
    private volatile boolean isCancelled;
    private final AtomicLong steps = new AtomicLong();
    /// Null if the rewriting has to begin, or to begin again.
    private CleanedTransactions transactions;
    /// Which of the sources is being read, or is next.
    private int at;
    /// That source; null between two.
    private Segment source;
    /// The offset after the batch that was read last.
    private long readEnd;
    /// What is written, of the sources from `first` on; null between two groups.
    private CleanedSegment result;
    private int first;
    private long sourceBytes;
    private int segmentsMax = GROUP_SEGMENTS_MAX;
    private long used;

    Cleaning(Log log, Dirt dirt, Limits limits, long nowMs) {
        log.compaction.planned();
        this.edits = log.compaction.edits();
        this.sources = new LogView(log);
        this.disk = sources.disk;
        this.directory = log.directory();
        this.settings = log.settings();
        this.limits = limits;
        this.firstDirty = dirt.from();
        this.rewriteFrom = dirt.rewriteFrom();
        this.upTo = dirt.upTo();
        this.nowMs = nowMs;
        int half = Math.max(limits.bufferBytes() / 2, BUFFER_BYTES_MIN);
        this.bench = new Workbench(disk, FILES_MAX);
        this.scan = new BatchScan(half);
        this.out = Buffers.unpooled(half);
        this.cleaner = new BatchCleaner(nowMs, settings.compaction().deleteRetentionMs(), limits.unpackedBytesMax());
        long end = endOf(sources.indexOf(upTo - 1));
        this.abortsOnDisk = log.abortedTransactionsLater(sources.baseOffset(sources.indexOf(rewriteFrom)), end);
        this.producers = log.producers().freeze();
    }

    /// What the next cleaning begins with ([Log#cleanEnd]) once this one is ended.
    public long cleanedUpTo() {
        return upTo;
    }

    /// Whether the first dirty batch has more keys than there is room for.
    public boolean isCramped() {
        return upTo <= firstDirty;
    }

    /// Whether the log is still as it was planned for. If not, a failure says nothing about the log. On the log's loop.
    public boolean isCurrent() {
        return !isCancelled && edits == sources.log.compaction.edits();
    }

    /// A number that grows while a piece runs, unless it waits for the disk. On any thread.
    public long steps() {
        return steps.getOpaque();
    }

    /// Frees the table of keys, even while a piece is running. That piece then ends early, and the cleaning is no
    /// longer [current][#isCurrent]. It still has to be [#abandon]ed. On the log's loop.
    public void cancel() {
        isCancelled = true;
        newest = null;
    }

    private KeyOffsets keys() {
        KeyOffsets keys = newest;
        if (isCancelled) throw new CancellationException();
        return keys;
    }

    private void countStep() {
        if (isCancelled) throw new CancellationException();
        steps.setOpaque(steps.getPlain() + 1);
    }

    /// After a failure: has the log repaired if a segment's file was missing. On the log's loop.
    public void reportMissing() {
        sources.reportMissing();
    }

    /// Whether a group waits for [Log#cleaned].
    public boolean hasGroup() {
        return !groups.isEmpty();
    }

    /// Whether there is nothing more to run. [Log#cleaned] can change that both ways.
    public boolean isOver() {
        return phase == Phase.OVER;
    }

    /// Keeps the tombstones and markers from `offset` on, however old they are. Before any piece.
    public void keepDeletionsFrom(long offset) {
        cleaner.keepDeletionsFrom(offset);
    }

    List<CleanedGroup> takeGroups() {
        List<CleanedGroup> taken = List.copyOf(groups);
        groups.clear();
        return taken;
    }

    /// The log has changed, so that no further group could be put in place.
    void giveUp() {
        phase = Phase.OVER;
    }

    /// Retention has taken a segment that was not yet replaced. The keys are kept, and the rewriting begins again at
    /// the log's new start. Its first group is short, so that it is in place before retention comes by again.
    void startOverAfterRetention() {
        phase = Phase.REWRITING;
        transactions = null;
        segmentsMax = 1;
    }

    /// Rewrites all groups, for a caller that has room for them. Blocks, for long. On any thread, once.
    ///
    /// @throws DiskFault of kind FULL if there is no room, ROTTEN if the log is damaged: nothing more changes then
    /// @throws moldau.base.fault.Malformed if records cannot be read: such a log is not compacted
    public void run() {
        while (!run(Long.MAX_VALUE));
    }

    /// As above, a piece at a time, so that the disk is left to others in between. A piece ends with its group at the
    /// latest. On any thread, one piece after the other, until it is over, has failed or is [#abandon]ed.
    ///
    /// @param bytesMax about so many are read and written
    /// @return as [#isOver]
    public boolean run(long bytesMax) {
        used = 0;
        int groupsBefore = groups.size();
        try {
            while (used < bytesMax && !isOver() && groups.size() <= groupsBefore) step();
            // An open file would keep its room on the disk after it was replaced.
            if (source == null) bench.close();
            return isOver();
        } catch (CancellationException _) {
            newest = null;
            giveUp();
            return true;
        } catch (RuntimeException failure) {
            close();
            if (!(failure instanceof DiskFault fault && fault.kind() == DiskFault.Kind.BROKEN)) discard();
            throw failure;
        }
    }

    private void step() {
        countStep();
        switch (phase) {
            case BEGINNING -> begin();
            case FINDING_KEYS -> {
                if (noteNext()) return;
                phase = Phase.REWRITING;
                transactions = null;
            }
            case REWRITING -> {
                if (transactions == null) beginRewriting();
                else rewriteNext();
            }
            case OVER -> { }
        }
    }

    /// Makes the renames durable with which [Log#cleaned] has put the results in place. Blocks.
    public void syncRenames() {
        disk.syncDirectory(directory);
    }

    /// Whether the segments that were replaced have to go now, and not after `file.delete.delay.ms`. Blocks.
    public boolean isShortOfRoom() {
        return disk.usableBytes() < Math.max(FREE_SHARE_MIN * disk.totalBytes(), 2.0 * settings.segmentBytes());
    }

    /// Bytes that the last piece read and wrote.
    public long used() {
        return used;
    }

    /// Ends it where it is, or after its last group, and frees what it holds. Blocks.
    public void abandon() {
        close();
        if (result != null || hasGroup()) discard();
    }

    private void close() {
        bench.close();
        records.close();
        cleaner.close();
    }

    /// Deletes the output of cleanings that were not ended.
    private void discard() {
        for (Path path : disk.list(directory)) {
            if (path.name().endsWith(SegmentFiles.CLEANED)) disk.delete(path);
        }
    }

    private boolean hasSource(int i) {
        return sources.baseOffset(i) < upTo;
    }

    private long endOf(int i) {
        return sources.baseOffset(i + 1);
    }

    /// Begins to scan source `i`.
    ///
    /// @return null if it has left the log
    private Segment open(int i) {
        Segment view = sources.open(i);
        try {
            scan.over(bench.reading(view.log), 0, view.size(bench), scan.windowBytesMax());
        } catch (DiskFault fault) {
            sources.ignoreIfRetired(i, fault);
        }
        return sources.isRetired(i) ? null : view;
    }

    private void begin() {
        aborted = abortsOnDisk.get();
        at = sources.indexOf(firstDirty);
        int keysMax = (int) Math.min(limits.keysMax(), dirtyRecords());
        countStep();
        newest = new KeyOffsets(keysMax, limits.loadFactor());
        transactions = new CleanedTransactions(aborted);
        phase = Phase.FINDING_KEYS;
    }

    /// Counts only until the table of keys would be full, because each further cleaning would read the rest again.
    private long dirtyRecords() {
        long count = 0;
        for (int i = at; hasSource(i) && count < limits.keysMax(); i++) {
            if (open(i) == null) continue;
            while (count < limits.keysMax() && scan.next()) {
                countStep();
                Batch batch = scan.batch();
                if (batch.lastOffset() < firstDirty) continue;
                count += batch.recordCount() >= 0 ? batch.recordCount() : limits.keysMax();
            }
        }
        return count;
    }

    /// Finds the newest offset of each key in the next batch of the dirty part; lowers `upTo` to where the
    /// keys fit.
    ///
    /// @return false if there was none
    private boolean noteNext() {
        if (source == null) {
            if (!hasSource(at)) return false;
            source = open(at);
        }
        if (source == null || !nextInOrder() || scan.batch().baseOffset() >= upTo) {
            source = null;
            at++;
            return true;
        }
        if (scan.batch().lastOffset() < firstDirty && !scan.batch().isControl()) return true;
        Batch batch = scan.whole();
        used += batch.size();
        if (!batch.isIntact()) throw rotten(scan.position());
        boolean discard = transactions.mayDiscard(batch);
        return batch.lastOffset() < firstDirty || discard || batch.isControl() || noteKeys(batch);
    }

    /// @return false if there is no room for them
    private boolean noteKeys(Batch batch) {
        KeyOffsets keys = keys();
        try {
            records.over(batch, limits.unpackedBytesMax());
            if (keys.count() + (long) records.count() > limits.keysMax()) {
                upTo = records.baseOffset();
                return false;
            }
            while (records.nextKey()) {
                boolean counts = records.hasKey() && records.offset() < upTo;
                if (counts) keys.put(records.key(), records.offset());
            }
            return true;
        } finally {
            records.release();
        }
    }

    /// Moves to the source's next batch. The search for keys checks as much as the rewriting does, because groups are
    /// replaced by what it has found before the rewriting gets there.
    ///
    /// @return false at the end of the source
    private boolean nextInOrder() {
        if (!scan.next()) {
            if (!scan.isAtEnd()) throw rotten(scan.end());
            return false;
        }
        Batch batch = scan.batch();
        // No checksum covers the base offset, which decides which value of a key is the last.
        if (batch.baseOffset() < Math.max(readEnd, source.baseOffset) || batch.nextOffset() > endOf(at)) {
            throw rotten(scan.position());
        }
        readEnd = batch.nextOffset();
        return true;
    }

    private void beginRewriting() {
        bench.close();
        // What an earlier cleaning left would be taken for this one's.
        discard();
        groups.clear();
        source = null;
        result = null;
        readEnd = 0;
        transactions = new CleanedTransactions(aborted);
        at = sources.indexOf(rewriteFrom);
        while (hasSource(at) && sources.isRetired(at)) at++;
        if (at > 0) transactions.beginsMidway();
        if (!hasSource(at)) phase = Phase.OVER;
    }

    /// Takes what stays of the next batch over.
    private void rewriteNext() {
        if (source == null) source = open(at);
        if (source == null) {
            // A segment that leaves before those in front of it was truncated.
            if (result == null || sources.isRetired(first)) startOverAfterRetention();
            else giveUp();
        } else if (result == null) {
            beginGroup();
        } else if (scan.end() == 0 && at > first && !fits()) {
            source = null;
            finishGroup();
        } else if (nextInOrder()) {
            rewrite();
        } else {
            endSource();
        }
    }

    private void beginGroup() {
        first = at;
        sourceBytes = 0;
        tail = null;
        result = new CleanedSegment(new Segment(directory, SegmentFiles.CLEANED, source.baseOffset, true, nowMs), bench,
            out, settings.indexIntervalBytes());
    }

    /// A segment joins the one before as long as the result surely stays within `segment.bytes`.
    private boolean fits() {
        return (long) result.size() + source.size(bench) <= settings.segmentBytes()
            && endOf(at) - sources.baseOffset(first) <= Integer.MAX_VALUE
            && at - first < segmentsMax && sourceBytes < GROUP_SOURCE_BYTES_MAX;
    }

    private void rewrite() {
        Batch batch = scan.whole();
        used += batch.size();
        // What is written anew gets a checksum that is right.
        if (!batch.isIntact()) throw rotten(scan.position());
        ByteBuffer bytes = batch.lastOffset() < upTo ? cleaned(batch) : untouched(batch);
        tail = bytes == null ? cleaner.emptyRange(batch) : null;
        if (bytes != null) append(bytes);
    }

    /// @return null if nothing of it stays
    private ByteBuffer cleaned(Batch batch) {
        boolean discard = transactions.mayDiscard(batch);
        boolean last = batch.nextOffset() == upTo;
        return cleaner.clean(batch, keys(), discard, last || isNewestOfProducer(batch));
    }

    /// Its keys are not in the table, so a tombstone's older values stay and it must not age; its transaction may be
    /// open still.
    private ByteBuffer untouched(Batch batch) {
        transactions.keep(batch);
        return BatchCleaner.whole(batch);
    }

    private void endSource() {
        for (AbortedTransaction entry : transactions.takeKept()) result.noteAborted(entry);
        sourceBytes += source.size(bench);
        source = null;
        if (hasSource(++at)) return;
        finishGroup();
        phase = Phase.OVER;
    }

    private DiskFault rotten(int position) {
        return new DiskFault(DiskFault.Kind.ROTTEN, source.log.path + " has no valid batch at " + position, null);
    }

    private boolean isNewestOfProducer(Batch batch) {
        if (!batch.hasProducerId()) return false;
        Producer producer = producers.find(batch.producerId());
        if (producer == null) return false;
        if (producer.hasBatches()) return producer.lastOffset() == batch.lastOffset();
        return batch.isControl() && producer.epoch == batch.producerEpoch();
    }

    private void append(ByteBuffer bytes) {
        used += bytes.remaining();
        result.append(bytes);
    }

    private void finishGroup() {
        if (tail != null) append(tail);
        groups.add(new CleanedGroup(sources.original(first), at - first, sources.baseOffset(at), result.finish(),
            cleaner.takePurgedEnd()));
        result = null;
        segmentsMax = GROUP_SEGMENTS_MAX;
    }
}
