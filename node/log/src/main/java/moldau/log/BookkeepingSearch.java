package moldau.log;

import moldau.base.Disk;
import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Bookkeeping;
import moldau.wire.batch.ProducerReset;

/// Finds [Bookkeeping] in a log by the headers of its batches. A segment remembers from where on it has none, so the
/// readers at the end of a log cost no read of the disk.
public final class BookkeepingSearch {
    private BookkeepingSearch() {}

    /// Whether a whole batch of `slice` is bookkeeping.
    ///
    /// @param slice what [Log#read] has just returned for `offset`
    public static boolean isIn(Log log, long offset, Disk.Slice slice) {
        Segment segment = log.segments.get(log.segments.floor(offset));
        boolean isInSegment = isOf(log, segment, slice);
        if (isInSegment && slice.position() >= segment.ordinaryFrom) return false;
        BatchScan scan = scan(log, slice, BatchScan.LOOKUP_BYTES);
        while (scan.next()) if (Bookkeeping.is(scan.batch())) return true;
        if (isInSegment && scan.end() >= Math.min(segment.ordinaryFrom, segment.size(log.bench()))) {
            segment.ordinaryFrom = (int) slice.position();
        }
        return false;
    }

    /// Whether the first batch of `slice` is bookkeeping.
    ///
    /// @param slice what [Log#read] has just returned for `offset`
    public static boolean isFirstIn(Log log, long offset, Disk.Slice slice) {
        Segment segment = log.segments.get(log.segments.floor(offset));
        if (isOf(log, segment, slice) && slice.position() >= segment.ordinaryFrom) return false;
        BatchScan scan = scan(log, slice, Batch.HEADER_SIZE);
        return scan.next() && Bookkeeping.is(scan.batch());
    }

    /// A gap may have led the read into a later segment than that of its offset.
    private static boolean isOf(Log log, Segment segment, Disk.Slice slice) {
        return log.bench().reading(segment.log) == slice.file();
    }

    /// Returns `end`, less the offsets of the [ProducerReset]s that stand directly before it on this disk.
    public static long endBeforeResets(Log log, long end) {
        long before = end;
        try {
            while (before > log.startOffset() && isReset(log, before - 1)) before--;
        } catch (DiskFault fault) {
            // Corruption is reported to the fetch that asks for its offset.
            if (fault.kind() != DiskFault.Kind.ROTTEN) throw fault;
        }
        return before;
    }

    private static boolean isReset(Log log, long offset) {
        if (offset < log.segments.first().baseOffset) return false;
        Segment segment = log.segments.get(log.segments.floor(offset));
        boolean isLast = offset == log.endOffset() - 1;
        if (segment.ordinaryFrom == 0 || isLast && segment.ordinaryFrom < segment.size(log.bench())) return false;
        Disk.Slice slice = log.read(offset, 0, true, offset + 1);
        if (slice == null) return false;
        try {
            if (!isIn(log, offset, slice)) return false;
            BatchScan scan = scan(log, slice, BatchScan.LOOKUP_BYTES);
            return scan.next() && ProducerReset.is(scan.batch());
        } finally {
            slice.release();
        }
    }

    private static BatchScan scan(Log log, Disk.Slice slice, int windowBytes) {
        int from = (int) slice.position();
        return log.bench().scan.over(slice.file(), from, from + slice.bytes(), windowBytes);
    }
}
