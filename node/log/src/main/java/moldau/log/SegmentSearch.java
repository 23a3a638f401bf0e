package moldau.log;

import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;

/// Finds batches in one segment by offset or by time.
///
/// The offset index and the time index have no checksums, so an entry counts only if the batch that it names confirms
/// it. Otherwise the search begins at an earlier entry. A damaged index therefore costs time, and changes no result.
///
/// @param limit the bytes of the segment that are written
record SegmentSearch(Segment segment, Workbench bench, int limit) {
    /// Returned instead of a position if the batch cannot be found.
    static final int NOT_FOUND = -1;

    /// As [Segment#find].
    int find(long offset) {
        int found = tryToFind(offset);
        if (found == NOT_FOUND) throw corruptAt(bench.scan.end());
        return found;
    }

    /// As [#find], for a fetch. If no batch holds the offset, either compaction has removed it or the header of the
    /// batch before is corrupt. That batch's checksum tells which.
    int findWithoutSkipping(long offset) {
        int found = find(offset);
        if (found < limit && bench.scan.batch().baseOffset() <= offset) return found;
        int before = found < limit ? bench.scan.previousPosition() : bench.scan.position();
        if (before == found) return found;
        BatchScan scan = segment.scan(bench, before, limit);
        if (!scan.next() || scan.isCorrupt()) throw corruptAt(before);
        return found;
    }

    private int tryToFind(long offset) {
        BatchScan scan = bench.scan;
        boolean hasBatch = indexedPosition(offset) > 0 || segment.scan(bench, 0, limit).next();
        for (; hasBatch; hasBatch = scan.next()) {
            if (scan.batch().lastOffset() >= offset) return scan.position();
        }
        return scan.isAtEnd() ? limit : NOT_FOUND;
    }

    /// The position of an indexed batch that ends at or before `offset`, which is in `bench.scan` then; 0 for none.
    int indexedPosition(long offset) {
        OffsetIndex index = segment.index;
        for (int i = index.lastAtOrBefore(bench, offset), step = 1; i >= 0; i -= step, step *= 2) {
            long indexed = index.offset(bench, i);
            if (indexed <= offset && leadsTo(index.position(bench, i), indexed)) return bench.scan.position();
        }
        return 0;
    }

    /// Apache Kafka may index several batches as one, with the position of the first and the offset of the last.
    private boolean leadsTo(int position, long lastOffset) {
        if (position <= 0) return false;
        BatchScan scan = segment.scan(bench, position, limit);
        while (scan.next() && scan.batch().lastOffset() > segment.baseOffset) {
            if (scan.batch().lastOffset() >= lastOffset) return scan.batch().lastOffset() == lastOffset;
        }
        return false;
    }

    /// A position before which all timestamps are below `timestampMs`, and below that of the batch there.
    ///
    /// It takes two entries, because a damaged offset can name a later batch that happens to have the same timestamp.
    int positionBefore(long timestampMs) {
        TimeIndex times = segment.timeIndex;
        for (int i = times.lastBefore(bench, timestampMs), step = 1; i > 0; i -= step, step *= 2) {
            if (Math.max(times.timestamp(bench, i - 1), times.timestamp(bench, i)) >= timestampMs) continue;
            int earlier = positionOfTimeEntry(i - 1);
            if (earlier != NOT_FOUND && earlier < positionOfTimeEntry(i)) return earlier;
        }
        return 0;
    }

    /// The position of the batch that an entry of the time index names; [#NOT_FOUND] if it has another timestamp.
    int positionOfTimeEntry(int entry) {
        long offset = segment.timeIndex.offset(bench, entry);
        int position = offset < segment.baseOffset ? NOT_FOUND : tryToFind(offset);
        if (position == NOT_FOUND || position == limit) return NOT_FOUND;
        Batch batch = bench.scan.batch();
        return batch.maxTimestamp() == segment.timeIndex.timestamp(bench, entry) ? position : NOT_FOUND;
    }

    DiskFault corruptAt(int position) {
        return new DiskFault(DiskFault.Kind.ROTTEN,
            segment.log.path + " has no batch at position " + position + " of " + limit, null);
    }
}
