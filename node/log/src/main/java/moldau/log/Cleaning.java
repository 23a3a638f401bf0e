package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Buffers;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// One compaction of a log: of the records below a point the last of each key is kept (KIP-58).
///
/// Planned on the loop ([Log#cleaning]), run off it, ended on it ([Log#cleaned]).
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
/// the plan is ended; [Swaps] tells what a crash makes of them.
public final class Cleaning {
    private static final int FILES_MAX = 16;
    private static final int BUFFER_BYTES_MIN = 8 << 10;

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

    /// Neighbouring segments, from index `first` on, that become one.
    record Group(int first, int count) {}

    final Log log;
    /// From the log's first to the last below `upTo`, and what they were when planned.
    final List<Segment> sources;
    private final List<Segment> views;
    /// Of the log's [Health] when planned: a cut or another name since makes this void.
    final int revision;
    final List<Group> groups = new ArrayList<>();
    final List<Segment> results = new ArrayList<>();
    private final Disk disk;
    private final Path directory;
    private final LogSettings settings;
    private final Limits limits;
    private final long firstDirty;
    private final long nowMs;
    private final List<AbortedTransaction> aborted;
    private final Map<Long, Long> newestOffsets = new HashMap<>();
    private final Map<Long, Short> markedEpochs = new HashMap<>();
    private final Workbench bench;
    private final BatchScan scan;
    private final ByteBuffer out;
    private final Records records = Records.withinHeap();
    private final BatchCleaner cleaner;
    private final Batch kept = new Batch();
    /// What stands for the batches that were dropped at the end of the result; null for none.
    private ByteBuffer tail;
    /// Where the segment behind the sources begins.
    private final long end;
    private long upTo;

    /// Null before the first piece.
    private KeyOffsets newest;
    private boolean areKeysKnown;
    private CleanedTransactions transactions;
    /// Which of the sources is being read, if one is.
    private int at;
    private boolean isScanning;
    /// The offset after the batch that was rewritten last.
    private long rewrittenEnd;
    /// What is written, of the sources from `first` on; null between two.
    private Segment result;
    private int first;
    private long used;

    Cleaning(Log log, Workbench own, long firstDirty, long upTo, Limits limits, long nowMs) {
        this.log = log;
        this.disk = log.durable().lease();
        this.directory = log.directory();
        this.revision = log.health().revision();
        this.settings = log.settings();
        this.limits = limits;
        this.firstDirty = firstDirty;
        this.upTo = upTo;
        this.nowMs = nowMs;
        int half = Math.max(limits.bufferBytes() / 2, BUFFER_BYTES_MIN);
        this.bench = new Workbench(disk, FILES_MAX);
        this.scan = new BatchScan(half);
        this.out = Buffers.unpooled(half);
        this.cleaner = new BatchCleaner(nowMs, settings.compaction().deleteRetentionMs(), limits.unpackedBytesMax());
        this.sources = new ArrayList<>();
        this.views = new ArrayList<>();
        Segments segments = log.segments;
        for (int i = 0; i < segments.count() - 1 && segments.get(i).baseOffset < upTo; i++) {
            sources.add(segments.get(i));
            views.add(segments.get(i).view(own, -1));
        }
        this.end = segments.get(sources.size()).baseOffset;
        this.aborted = log.abortedTransactions(segments.first().baseOffset, end);
        for (Producer producer : log.producers().sorted()) {
            if (producer.hasBatches()) newestOffsets.put(producer.id, producer.lastOffset());
            else markedEpochs.put(producer.id, producer.epoch);
        }
    }

    /// What the next cleaning begins with ([Log#cleanEnd]) once this one is ended.
    public long cleanedUpTo() {
        return upTo;
    }

    /// Keeps the tombstones and markers from `offset` on, however old they are. Before the first `run`.
    public void keepDeletionsFrom(long offset) {
        cleaner.keepDeletionsFrom(offset);
    }

    /// As [BatchCleaner#purgedEnd].
    long purgedEnd() {
        return cleaner.purgedEnd();
    }

    /// All of it. Blocks, for long. On any thread, once.
    ///
    /// @throws DiskFault of kind FULL if there is no room, ROTTEN if the log is damaged: nothing has changed then
    /// @throws moldau.base.fault.Malformed if records cannot be read: such a log is not compacted
    public void run() {
        while (!run(Long.MAX_VALUE));
    }

    /// As above, a piece at a time, so that the disk is left to others in between. On any thread, one piece
    /// after the other, until it is done, has failed or is [#abandon]ed.
    ///
    /// @param bytesMax about so many are read and written
    /// @return whether it is done
    public boolean run(long bytesMax) {
        used = 0;
        try {
            while (used < bytesMax) {
                if (newest == null) {
                    // What an earlier cleaning left would be taken for this one's.
                    discard();
                    newest = new KeyOffsets((int) Math.min(limits.keysMax(), dirtyRecords()), limits.loadFactor());
                    transactions = new CleanedTransactions(aborted);
                } else if (!areKeysKnown) {
                    areKeysKnown = !noteNext();
                    if (areKeysKnown) beginRewriting();
                } else if (!rewriteNext()) {
                    disk.syncDirectory(directory);
                    close();
                    return true;
                }
            }
            return false;
        } catch (RuntimeException failure) {
            close();
            if (!(failure instanceof DiskFault fault && fault.kind() == DiskFault.Kind.BROKEN)) discard();
            throw failure;
        }
    }

    /// Makes the renames durable with which [Log#cleaned] has put the results in place. Blocks.
    public void syncRenames() {
        disk.syncDirectory(directory);
    }

    /// Bytes that the last piece read and wrote.
    public long used() {
        return used;
    }

    /// Ends it where it is. Blocks.
    public void abandon() {
        close();
        discard();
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

    private void scan(Segment view) {
        scan.over(bench.reading(view.log), 0, view.size(bench), scan.windowBytesMax());
        isScanning = true;
    }

    /// Counts only until the table of keys would be full, because each further cleaning would read the rest again.
    private long dirtyRecords() {
        long count = 0;
        for (Segment view : views) {
            scan(view);
            while (count < limits.keysMax() && scan.next()) {
                Batch batch = scan.batch();
                if (batch.lastOffset() < firstDirty) continue;
                count += batch.recordCount() >= 0 ? batch.recordCount() : limits.keysMax();
            }
        }
        isScanning = false;
        return count;
    }

    /// Finds the newest offset of each key in the next batch of the dirty part; lowers `upTo` to where the
    /// keys fit.
    ///
    /// @return false if there was none
    private boolean noteNext() {
        if (!isScanning) {
            if (at == views.size() || views.get(at).baseOffset >= upTo) return false;
            scan(views.get(at));
        }
        if (!scan.next() || scan.batch().baseOffset() >= upTo) {
            isScanning = false;
            at++;
            return true;
        }
        if (scan.batch().lastOffset() < firstDirty && !scan.batch().isControl()) return true;
        Batch batch = scan.whole();
        used += batch.size();
        if (!batch.isIntact()) throw rotten(views.get(at), scan.position());
        boolean discard = transactions.mayDiscard(batch);
        return batch.lastOffset() < firstDirty || discard || batch.isControl() || noteKeys(batch);
    }

    /// @return false if there is no room for them
    private boolean noteKeys(Batch batch) {
        try {
            records.over(batch, limits.unpackedBytesMax());
            if (newest.count() + (long) records.count() > limits.keysMax()) {
                upTo = records.baseOffset();
                return false;
            }
            while (records.nextKey()) {
                boolean counts = records.hasKey() && records.offset() < upTo;
                if (counts) newest.put(records.key(), records.offset());
            }
            return true;
        } finally {
            records.release();
        }
    }

    private void beginRewriting() {
        transactions = new CleanedTransactions(aborted);
        isScanning = false;
        at = 0;
    }

    /// Takes what stays of the next batch over.
    ///
    /// @return false if there was none
    private boolean rewriteNext() {
        if (!isScanning) {
            boolean isOver = at == views.size() || views.get(at).baseOffset >= upTo;
            if (result != null && (isOver || !fits(at))) finish();
            if (isOver) return false;
            if (result == null) begin();
            scan(views.get(at));
        }
        if (scan.next()) rewrite(views.get(at));
        else endView(views.get(at));
        return true;
    }

    private void begin() {
        first = at;
        result = new Segment(directory, SegmentFiles.CLEANED, views.get(at).baseOffset, true, nowMs);
        result.create(bench);
    }

    /// A segment joins the one before as long as the result surely stays within `segment.bytes`.
    private boolean fits(int i) {
        return (long) result.size(bench) + views.get(i).size(bench) <= settings.segmentBytes()
            && endOf(i) - result.baseOffset <= Integer.MAX_VALUE;
    }

    private long endOf(int i) {
        return i + 1 < views.size() ? views.get(i + 1).baseOffset : end;
    }

    private void rewrite(Segment view) {
        Batch batch = scan.whole();
        used += batch.size();
        // No checksum covers the base offset, which decides which value of a key is the last.
        boolean isInOrder = batch.baseOffset() >= Math.max(rewrittenEnd, view.baseOffset)
            && batch.nextOffset() <= endOf(at);
        if (!isInOrder) throw rotten(view, scan.position());
        rewrittenEnd = batch.nextOffset();
        // What is written anew gets a checksum that is right.
        if (!batch.isIntact()) throw rotten(view, scan.position());
        ByteBuffer bytes = batch.lastOffset() < upTo ? cleaned(batch) : untouched(batch);
        tail = bytes == null ? cleaner.emptyRange(batch) : null;
        if (bytes != null) append(kept.wrap(bytes), bytes);
    }

    /// @return null if nothing of it stays
    private ByteBuffer cleaned(Batch batch) {
        boolean discard = transactions.mayDiscard(batch);
        boolean last = batch.nextOffset() == upTo;
        return cleaner.clean(batch, newest, discard, last || isNewestOfProducer(batch));
    }

    /// Its keys are not in the table, so a tombstone's older values stay and it must not age; its transaction may be
    /// open still.
    private ByteBuffer untouched(Batch batch) {
        transactions.keep(batch);
        return BatchCleaner.whole(batch);
    }

    private void endView(Segment view) {
        if (!scan.isAtEnd()) throw rotten(view, scan.end());
        for (AbortedTransaction entry : transactions.takeKept()) result.noteAborted(bench, entry);
        isScanning = false;
        at++;
    }

    private static DiskFault rotten(Segment view, int position) {
        return new DiskFault(DiskFault.Kind.ROTTEN, view.log.path + " has no valid batch at " + position, null);
    }

    private boolean isNewestOfProducer(Batch batch) {
        if (!batch.hasProducerId()) return false;
        Long newest = newestOffsets.get(batch.producerId());
        if (newest != null) return newest == batch.lastOffset();
        Short epoch = markedEpochs.get(batch.producerId());
        return batch.isControl() && epoch != null && epoch == batch.producerEpoch();
    }

    private void append(Batch batch, ByteBuffer bytes) {
        used += bytes.remaining();
        if (bytes.remaining() > out.remaining()) writeOut();
        result.note(bench, batch, settings.indexIntervalBytes());
        if (bytes.remaining() <= out.remaining()) out.put(bytes);
        else bench.writing(result.log).write(result.size(bench) - bytes.remaining(), bytes);
    }

    private void writeOut() {
        if (out.position() == 0) return;
        out.flip();
        bench.writing(result.log).write(result.size(bench) - out.remaining(), out);
        out.clear();
    }

    private void finish() {
        if (tail != null) append(kept.wrap(tail), tail);
        tail = null;
        writeOut();
        result.close(bench);
        result.closeFiles(bench);
        Path times = result.path(SegmentFiles.TIME_INDEX);
        if (!disk.exists(times)) throw new DiskFault(DiskFault.Kind.FULL, "no space for " + times, null);
        for (String suffix : SegmentFiles.ALL) {
            Path path = result.path(suffix);
            if (!disk.exists(path)) continue;
            try (Disk.File file = disk.open(path, Disk.Mode.WRITE)) {
                file.sync();
            }
        }
        groups.add(new Group(first, at - first));
        results.add(result);
        result = null;
    }
}
