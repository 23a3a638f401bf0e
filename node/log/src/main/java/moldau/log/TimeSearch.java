package moldau.log;

import moldau.base.Disk;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;

/// A search by time, captured on the log's loop, run anywhere: reads indexes and inflates at most
/// the batches that may hold the record (KIP-33, KIP-734). A transaction's marker counts as a record, as it does
/// in Apache Kafka.
public final class TimeSearch {
    private static final int FILES_MAX = 4;
    private static final long LARGEST = Long.MIN_VALUE;

    private final Log log;
    private final int revision;
    private final Disk disk;
    private final LogView view;
    private final long startOffset;
    private final long upTo;
    private final long timestampMs;

    private TimeSearch(Log log, Workbench bench, long timestampMs, long upTo) {
        this.log = log;
        this.revision = log.health().revision();
        this.disk = bench.disk;
        log.losses().requireComplete(log.startOffset(), log.endOffset());
        this.view = new LogView(log);
        this.startOffset = log.startOffset();
        this.upTo = upTo;
        this.timestampMs = timestampMs;
    }

    static TimeSearch first(Log log, Workbench bench, long timestampMs, long upTo) {
        return new TimeSearch(log, bench, timestampMs, upTo);
    }

    static TimeSearch largest(Log log, Workbench bench, long upTo) {
        return new TimeSearch(log, bench, LARGEST, upTo);
    }

    /// Whether what was found counts for `now`. Compaction and a move to another log directory take files away whose
    /// records stay, so the search has to be repeated after them. On the log's loop.
    public boolean isOf(Log now) {
        return now == log && revision == log.health().revision();
    }

    /// Tells the log the timestamps of the segments that had to be read, for the next search, and of a file that was
    /// missing. On the log's loop.
    public void finish() {
        view.shareTimestamps();
        view.reportMissing();
    }

    /// Blocks. If the log has removed a segment meanwhile, the search goes on as if it held nothing.
    ///
    /// @throws DiskFault if the disk is broken, or if a corrupt batch or a missing file may hold the record
    public Found run() {
        Workbench bench = new Workbench(disk, FILES_MAX);
        try (Records records = Records.withinHeap()) {
            return timestampMs == LARGEST ? largest(bench, records) : first(bench, records,
                timestampMs, startOffset);
        } finally {
            bench.close();
        }
    }

    private Found first(Workbench bench, Records records, long targetMs, long fromOffset) {
        for (int i = 0; i < view.count(); i++) {
            try {
                if (view.maxTimestamp(bench, i) < targetMs) continue;
                Found found = first(bench, records, view.open(i), targetMs, fromOffset);
                if (found != null) return found;
            } catch (DiskFault fault) {
                view.ignoreIfRetired(i, fault);
            }
        }
        return Found.NONE;
    }

    /// @return null if a later segment may have it
    private Found first(Workbench bench, Records records, Segment segment, long targetMs,
        long fromOffset) {
        int size = segment.size(bench);
        var search = new SegmentSearch(segment, bench, size);
        int position = search.positionBefore(targetMs);
        if (fromOffset > segment.baseOffset) position = Math.max(position, search.find(fromOffset));
        BatchScan scan = segment.scan(bench, position, size);
        while (scan.next()) {
            if (scan.batch().baseOffset() >= upTo) return Found.NONE;
            if (scan.batch().maxTimestamp() < targetMs) continue;
            if (scan.isCorrupt()) throw search.corruptAt(scan.position());
            Found found = firstIn(scan.whole(), records, targetMs, fromOffset);
            if (found != null) return found.offset() < upTo ? found : Found.NONE;
        }
        if (!scan.isAtEnd()) throw search.corruptAt(scan.end());
        return null;
    }

    private static Found firstIn(Batch batch, Records records, long targetMs, long fromOffset) {
        try {
            return Found.firstIn(batch, records, targetMs, fromOffset);
        } catch (Malformed _) {
            // Records that cannot be read have no time; clients are told when they fetch them.
            return null;
        }
    }

    /// Goes from the newest segment to the oldest, because most segments are then ruled out by their index.
    private Found largest(Workbench bench, Records records) {
        Found largest = Found.NONE;
        for (int i = view.count() - 1; i >= 0; i--) {
            try {
                if (view.baseOffset(i) >= upTo || view.maxTimestamp(bench, i) < Math.max(0, largest.timestampMs())) {
                    continue;
                }
                Found found = largestOf(bench, records, view.open(i));
                if (found.offset() >= 0 && found.timestampMs() >= largest.timestampMs()) largest = found;
            } catch (DiskFault fault) {
                view.ignoreIfRetired(i, fault);
            }
        }
        return largest;
    }

    /// The segment knows its largest timestamp, but the record that had it may be deleted, compacted away or not
    /// visible yet. Then the batches are scanned.
    private Found largestOf(Workbench bench, Records records, Segment segment) {
        Found indexed = first(bench, records, segment, segment.maxTimestamp(bench), startOffset);
        if (indexed != null && indexed.offset() >= 0) return indexed;
        long largestMs = -1;
        int size = segment.size(bench);
        BatchScan scan = segment.scan(bench, segment.find(bench, startOffset, size), size);
        while (scan.next() && scan.batch().lastOffset() < upTo) {
            Batch batch = scan.batch();
            if (batch.maxTimestamp() <= largestMs || !batch.isLegacy() && batch.recordCount() == 0) continue;
            largestMs = Math.max(largestMs,
                batch.baseOffset() < startOffset ? largestFromStart(scan.whole(), records) : batch.maxTimestamp());
        }
        Found found = largestMs < 0 ? null : first(bench, records, segment, largestMs, startOffset);
        return found == null ? Found.NONE : found;
    }

    /// The largest timestamp in a batch whose first records were deleted; -1 if none can be read.
    private long largestFromStart(Batch batch, Records records) {
        long largestMs = -1;
        try {
            records.over(batch);
            while (records.pass()) {
                if (records.offset() >= startOffset) largestMs = Math.max(largestMs, records.timestamp());
            }
            return largestMs;
        } catch (TooLargeToUnpack _) {
            return batch.maxTimestamp();
        } catch (Malformed _) {
            return -1;
        } finally {
            records.release();
        }
    }
}
