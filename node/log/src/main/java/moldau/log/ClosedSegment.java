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
    private final Path file;
    private final int revision;
    private final Outline outline;
    private final ByteBuffer producers;
    private final List<AbortedTransaction> aborted;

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
        this.file = segment.log.path;
        this.revision = log.health().revision();
        this.aborted = segment.txnIndex == null ? List.of() : segment.txnIndex.all(bench);
        this.outline = new Outline(segment.baseOffset, end, segment.size(bench), segment.newestMs(bench),
                log.epochs.byStart().headMap(end, false), !aborted.isEmpty());
        var asOfEnd = new Producers();
        Opening.loadProducers(log, bench, asOfEnd, end);
        this.producers = ProducerSnapshot.encode(asOfEnd);
    }

    public Outline outline() {
        return outline;
    }

    /// The producers' snapshot as of its end.
    public ByteBuffer producers() {
        return producers.duplicate();
    }

    /// The transactions whose abort markers it holds.
    public List<AbortedTransaction> aborted() {
        return aborted;
    }

    /// Whether `now` is still the log it was taken from, neither cut nor moved since. On the log's loop.
    public boolean isOf(Log now) {
        return now == log && revision == log.health().revision();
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
