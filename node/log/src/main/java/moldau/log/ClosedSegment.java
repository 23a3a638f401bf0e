package moldau.log;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;

/// A closed segment as it is to be copied to the tier: captured on the log's loop, read anywhere.
public final class ClosedSegment {
    private static final int WINDOW_BYTES = 256 << 10;

    private final Log log;
    private final Disk disk;
    private final LogView view;
    private final Path file;
    private final int revision;
    private final Outline outline;
    private final ProducerReplay replay;
    private final AbortsView aborted;
    /// Null until it is asked for.
    private ByteBuffer producers;

    /// A segment's metadata, which is recorded before its upload.
    ///
    /// @param end the offset after its last one
    /// @param newestMs its largest timestamp
    /// @param history the log's leader epochs by their first offsets, up to `end`
    public record Outline(
            long start, long end, int bytes, long newestMs, NavigableMap<Long, Integer> history, boolean hasAborts) {}

    ClosedSegment(Log log, Segment segment, long end) {
        Workbench bench = log.bench();
        this.log = log;
        this.disk = log.durable().lease();
        this.view = new LogView(log);
        this.revision = log.health().revision();
        int index = log.segments.floor(segment.baseOffset);
        this.file = view.open(index).log.path;
        this.aborted = new AbortsView(log, index, index + 1, 0, Long.MAX_VALUE);
        this.outline = new Outline(segment.baseOffset, end, segment.size(bench), segment.newestMs(bench),
                log.epochs.byStart().headMap(end, false), segment.txnIndex != null && !segment.txnIndex.isEmpty());
        this.replay = new ProducerReplay(view);
    }

    public Outline outline() {
        return outline;
    }

    /// The producers' snapshot as of its end. Blocks.
    public ByteBuffer producers() {
        if (producers == null) {
            var bench = new Workbench(disk, SegmentFiles.ALL.length);
            try {
                while (!replay.readPiece(bench, outline.end));
            } finally {
                bench.close();
            }
            producers = ProducerSnapshot.encode(replay.producers());
        }
        return producers.duplicate();
    }

    /// The transactions whose abort markers it holds. Blocks.
    public List<AbortedTransaction> aborted() {
        return aborted.get();
    }

    /// Whether `now` is still the log it was taken from, neither cut nor moved since. On the log's loop.
    public boolean isOf(Log now) {
        return now == log && revision == log.health().revision();
    }

    /// A read has not found a file. Has the log repaired, unless it has removed the file itself. On the log's loop.
    public void reportMissing() {
        if (view.isCurrent()) log.losses().missed(outline.start);
    }

    /// Tells the log of a corrupt snapshot that [#producers] has met, so that it writes another one before the segment
    /// leaves the disk. On the log's loop, after the upload.
    public void uploaded() {
        if (isOf(log)) replay.dropCorruptSnapshots();
    }

    /// Passes all batches to `each`. They are verified, because the uploaded copy will soon be the only one. Blocks.
    ///
    /// @throws DiskFault of kind ROTTEN at the first corrupt batch, or MISSING if the file is gone
    public void read(Consumer<Batch> each) {
        try (Disk.File open = disk.open(file, Disk.Mode.READ)) {
            BatchScan scan = new BatchScan(WINDOW_BYTES).over(open, 0, outline.bytes, WINDOW_BYTES);
            long next = outline.start;
            while (scan.next()) {
                Batch batch = scan.whole();
                boolean fits = batch.baseOffset() >= next && batch.nextOffset() <= outline.end;
                if (!fits || !batch.isIntact()) throw rotten(scan.position());
                next = batch.nextOffset();
                each.accept(batch);
            }
            if (!scan.isAtEnd()) throw rotten(scan.end());
        }
    }

    private DiskFault rotten(int position) {
        return new DiskFault(DiskFault.Kind.ROTTEN, file + " has no valid batch at " + position, null);
    }
}
