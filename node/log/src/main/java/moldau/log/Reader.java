package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.wire.batch.Batch;

/// Finds bytes of a log by offset: the segment, the position through index and scan, the limits.
final class Reader {
    private static final int MANY = 100;

    private final Log log;
    private final Segments segments;

    Reader(Log log) {
        this.log = log;
        this.segments = log.segments;
    }

    /// As [Log#read].
    Disk.Slice read(long offset, int maxBytes, boolean wholeFirst, long upTo) {
        assert offset >= segments.first().baseOffset : offset;
        assert offset <= log.endOffset() : offset;
        if (offset >= Math.min(upTo, log.endOffset())) return null;
        Damage damage = log.health().damage();
        if (damage != null && damage.holds(offset)) {
            throw new DiskFault(DiskFault.Kind.ROTTEN, "corrupt at offset " + offset, null);
        }
        // A response that is full asks this of all its other partitions, and finding a position can take the disk.
        if (maxBytes == 0 && !wholeFirst) return null;
        int i = segments.floor(offset);
        int position = position(i, offset);
        // A gap may reach to the segment's end, where compaction took its last batches.
        while (position == bytes(i) && i + 1 < segments.count()) position = position(++i, offset);
        log.losses().requireComplete(offset, Math.max(offset + 1, segments.get(i).baseOffset));
        long segmentEnd = segments.endOf(i, log.endOffset());
        boolean isDamaged = damage != null && damage.segment() == segments.get(i).baseOffset
            && offset < damage.offset();
        int limit = isDamaged && upTo >= damage.offset() ? damage.position()
            : upTo >= segmentEnd ? bytes(i) : position(i, upTo);
        if (position >= limit) return null;
        int bytes = Math.min(maxBytes, limit - position);
        if (bytes < limit - position) {
            int first = batchBytes(i, position);
            // A reader learns nothing from a piece of one batch.
            if (bytes < first && !wholeFirst) return null;
            bytes = Math.max(bytes, first);
        }
        return log.bench().reading(segments.get(i).log).slice(position, bytes);
    }

    /// As [Log#indexOfVicinity].
    Disk.Slice indexOfVicinity(long offset, int newestBytes) {
        int i = segments.floor(offset);
        boolean isKnown = i == segments.count() - 1 && (bytes(i) <= newestBytes || log.tip.position(offset) >= 0);
        return isKnown ? null : segments.get(i).index.entries.storedSlice(log.bench());
    }

    /// As [Log#vicinity].
    Disk.Slice vicinity(long offset, int maxBytes, int newestBytes) {
        int i = segments.floor(offset);
        Segment segment = segments.get(i);
        int end = bytes(i);
        boolean isActive = i == segments.count() - 1;
        int recent = isActive ? end - newestBytes : end;
        int known = isActive ? log.tip.position(offset) : -1;
        if (Math.max(0, known) >= recent) return null;
        // The index is only a hint, so what it says is kept within the file.
        int from = known >= 0 ? known : Math.clamp(segment.index.positionAtOrBefore(log.bench(), offset), 0, end);
        if (from >= recent) return null;
        long batch = known >= 0 ? known : segment.index.positionAtOrAfter(log.bench(), offset, end);
        // An index that lacks entries must not make a whole segment the vicinity of an offset.
        long bytes = Math.clamp(batch - from, 0, Log.UNINDEXED_BYTES_MAX) + Math.max(maxBytes, BatchScan.LOOKUP_BYTES);
        return log.bench().reading(segment.log).slice(from, (int) Math.min(bytes, end - from));
    }

    /// As [Log#endLoad]. The job opens the file itself, because thousands may wait at once.
    Work.Job endLoad() {
        int last = log.tip.written() - 1;
        if (last < 0) return null;
        Disk.Slice end = log.bench().reading(segments.active().log).slice(last, 1);
        boolean isCached = end.isCached();
        end.release();
        Disk disk = log.durable().lease();
        Path path = segments.active().log.path;
        return isCached ? null : () -> {
            try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
                file.read(last, ByteBuffer.allocate(1));
            }
        };
    }

    /// As [Log#bytesFrom].
    long bytesFrom(long offset) {
        int i = Math.max(0, segments.floor(offset));
        int position = segments.get(i).index.positionAtOrBefore(log.bench(), offset);
        long bytes = Math.max(0, bytes(i) - Math.max(0, position));
        while (++i < segments.count()) bytes += bytes(i);
        return bytes;
    }

    /// As [Log#abortedTransactions].
    List<AbortedTransaction> abortedTransactions(long offset, long upTo) {
        return abortedTransactions(offset, upTo, Integer.MAX_VALUE);
    }

    private List<AbortedTransaction> abortedTransactions(long offset, long upTo, int countMax) {
        List<AbortedTransaction> found = new ArrayList<>(0);
        for (int i = Math.max(0, segments.floor(offset)); i < segments.count(); i++) {
            TxnIndex index = segments.get(i).txnIndex;
            if (index != null && index.collect(log.bench(), offset, upTo, countMax, found)) break;
            // The marker of one of these transactions may be among the missing batches.
            log.losses().requireComplete(offset, segments.endOf(i, log.endOffset()));
        }
        return found;
    }

    /// As [Log#abortedTransactions] with what was read.
    List<AbortedTransaction> abortedTransactions(long offset, long upTo, Disk.Slice read) {
        List<AbortedTransaction> found = abortedTransactions(offset, upTo, MANY);
        boolean isAll = found.size() < MANY;
        // The end of what was read costs a search, which is needless if no transaction can begin behind it.
        if (isAll && found.stream().allMatch(each -> each.firstOffset() <= offset)) return found;
        int i = segments.floor(offset);
        int position = position(i, offset);
        while (position == bytes(i) && i + 1 < segments.count()) position = position(++i, offset);
        if (position != read.position()) return abortedTransactions(offset, upTo);
        int readEnd = position + read.bytes();
        long segmentEnd = segments.endOf(i, log.endOffset());
        long end = segments.get(i).index.offsetBehind(log.bench(), readEnd, segmentEnd);
        // A damaged index may name an offset within what was read, whose aborted records would pass for committed.
        if (end < segmentEnd && position(i, end) < readEnd) end = segmentEnd;
        long behind = Math.min(upTo, end);
        if (!isAll) return abortedTransactions(offset, behind);
        found.removeIf(each -> each.firstOffset() >= behind);
        return found;
    }

    private int batchBytes(int i, int position) {
        BatchScan scan = log.bench().scan.over(log.bench().reading(segments.get(i).log), position, bytes(i),
            Batch.HEADER_SIZE);
        return scan.next() ? scan.batch().size() : 0;
    }

    /// Bytes of segment `i` in its file.
    private int bytes(int i) {
        return i == segments.count() - 1 ? log.tip.written() : segments.get(i).size(log.bench());
    }

    private int position(int i, long offset) {
        boolean isActive = i == segments.count() - 1;
        if (isActive) {
            int known = log.tip.position(offset);
            if (known >= 0) return known;
        }
        Segment segment = segments.get(i);
        if (offset <= segment.baseOffset) return 0;
        return new SegmentSearch(segment, log.bench(), bytes(i)).findWithoutSkipping(offset);
    }
}
