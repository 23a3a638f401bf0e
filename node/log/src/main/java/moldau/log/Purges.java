package moldau.log;

import java.nio.ByteBuffer;
import java.util.Collection;
import moldau.base.fault.Malformed;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;

/// How far compaction has removed tombstones and transaction markers from a log. On the log's loop.
///
/// A copy that ends below [#endOffset] may hold a value whose tombstone it will never get, or a transaction whose
/// marker it will never get. It may go on only if it began empty, and the [#count] has not changed since, or if
/// its sources had already removed those values ([#hasCopiedOnlyCleanBelow]).
public final class Purges {
    /// As with a [Seal], the suffix makes a broker delete the file if it would not keep it up to date.
    static final OffsetInName FILE = new OffsetInName("moldau-purged-", SegmentFiles.DELETED);

    private final Log log;
    private long endOffset;
    private long stored = OffsetInName.NONE;
    private int count;
    /// The lowest [Log#cleanEnd] among the sources of all batches; -1 unless the log was empty since it was opened.
    private long sourcesCleanEnd = -1;

    Purges(Log log) {
        this.log = log;
    }

    /// A log without the file was compacted by Apache Kafka or an earlier release, if at all. Anything below its
    /// `cleanEnd` may then be gone.
    void opened(Collection<String> names, long cleanEnd) {
        stored = FILE.read(names);
        endOffset = Math.min(stored == OffsetInName.NONE ? cleanEnd : stored, log.endOffset());
    }

    /// The offset after the last tombstone or marker that compaction has removed from this log, or from one that it was
    /// replicated from.
    public long endOffset() {
        return endOffset;
    }

    /// The number of compactions that have removed any since the log was opened.
    public int count() {
        return count;
    }

    /// Whether this log holds anything whose tombstone or marker may be gone from a log with that [#endOffset].
    public boolean mayHaveMissed(long sourceEndOffset) {
        return log.endOffset() < sourceEndOffset && (log.sizeBytes() > 0 || log.producers().transactions.count() > 0);
    }

    /// This log is about to get batches from one that is compacted up to `sourceCleanEnd`, or -1 if that is unknown.
    public void copies(long sourceCleanEnd) {
        boolean isEmpty = log.earliestOffset() == log.endOffset();
        sourcesCleanEnd = isEmpty ? sourceCleanEnd : Math.min(sourcesCleanEnd, sourceCleanEnd);
    }

    /// Whether no tombstone or marker below `offset` can concern a record here, so that a copy may change its source.
    public boolean hasCopiedOnlyCleanBelow(long offset) {
        return offset <= sourcesCleanEnd && log.producers().transactions.count() == 0;
    }

    /// This log is about to get batches from one with that [#endOffset].
    ///
    /// @return false if the disk has no room for the note
    public boolean inherit(long sourceEndOffset) {
        return sourceEndOffset <= endOffset || store(sourceEndOffset);
    }

    /// As [#inherit], for batches from a broker that does not say what it has removed. Any offset that they lack may
    /// have been a tombstone or a marker.
    public boolean inheritMissingOffsets(ByteBuffer fetched) {
        long next = log.endOffset();
        long missingEnd = 0;
        try {
            for (Batches all = new Batches().over(fetched); all.next(); next = all.batch().nextOffset()) {
                Batch batch = all.batch();
                if (batch.wrapsMessages()) continue;
                if (batch.baseOffset() > next) missingEnd = batch.baseOffset();
                if (batch.recordCount() <= batch.lastOffsetDelta() && batch.isIntact()) missingEnd = batch.nextOffset();
            }
        } catch (Malformed _) {
            // The append refuses these bytes, and reports them.
        }
        return inherit(missingEnd);
    }

    /// This log takes the place of `original`, whose followers go on comparing the count.
    void succeed(Purges original) {
        count = original.count + 1;
    }

    /// Caps [#endOffset] at the log's end. After a truncation, or the election of an unfinished copy, later offsets get
    /// other records.
    public void limitToLogEnd() {
        sourcesCleanEnd = -1;
        if (endOffset > log.endOffset() && !store(log.endOffset())) endOffset = log.endOffset();
    }

    /// Called before the results of a compaction replace their segments, so that no crash leaves the offset too low.
    ///
    /// @param purgedEnd 0 if it has removed no tombstone and no marker
    /// @return false if the disk has no room for the note
    boolean compacted(long purgedEnd) {
        if (purgedEnd > 0) count++;
        return store(Math.max(endOffset, purgedEnd));
    }

    private boolean store(long offset) {
        if (offset != stored) {
            if (!FILE.replace(log.bench().disk, log.directory(), stored, offset)) return false;
            log.durable().directoryChanged();
        }
        stored = offset;
        endOffset = offset;
        return true;
    }
}
