package moldau.broker.mirror;

import java.nio.ByteBuffer;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;

/// Tells whether the copy of a compacted partition may have missed a tombstone or a transaction marker, where
/// the source does not say so itself.
///
/// Compaction removes either `delete.retention.ms` after it was written at the earliest. A mirror that was behind for
/// longer may hold a record whose end it will never see. The time is that of this leader's clock. Only what happened
/// before this leadership is judged by the timestamp of the newest record.
///
/// A first copy can take longer than that, however often it is tried. While nobody writes to the source, such a copy
/// goes on, and is followed by a recount: if the source still has every record that was copied, none has been deleted.
final class TombstoneGuard {
    /// The retention of a topic that is not compacted.
    private static final long FOR_EVER = Long.MAX_VALUE;
    private static final long NONE = -1;

    /// All that the source had at this time is here.
    private long completeMs;
    /// The source's end at `markMs`, which the copy has not reached yet.
    private long markEnd = NONE;
    private long markMs;
    /// The shortest `delete.retention.ms` since `completeMs`, and since `markMs`.
    private long retentionMs = FOR_EVER;
    private long markRetentionMs = FOR_EVER;
    /// The source's end when this leader began with an empty log, and the records below it that were copied.
    private long firstEnd = NONE;
    private long copied;
    private boolean isRecountPending;
    private long recountOffset;
    private long recounted;

    /// @param sinceMs when the mirror began to copy the topic
    /// @param newestMs the newest timestamp in the log, which is ignored if it is in the future
    TombstoneGuard(long sinceMs, long newestMs, long nowMs) {
        this.completeMs = newestMs > nowMs ? sinceMs : Math.max(sinceMs, newestMs);
    }

    /// Notes the topic's `delete.retention.ms`. A longer one does not bring back what a shorter one has removed.
    void retention(long nowInEffectMs) {
        retentionMs = Math.min(retentionMs, nowInEffectMs);
        markRetentionMs = Math.min(markRetentionMs, nowInEffectMs);
    }

    /// The log is empty and starts at `start`, so it has no record that a tombstone could delete.
    void begins(long start, long sourceEnd, long nowMs) {
        trust(nowMs);
        firstEnd = sourceEnd;
        copied = 0;
        recountOffset = start;
        recounted = 0;
    }

    /// Nothing is missing up to now, or an operator has accepted it.
    void trust(long nowMs) {
        completeMs = nowMs;
        markEnd = NONE;
        retentionMs = FOR_EVER;
        isRecountPending = false;
    }

    /// The log ends at `end`, after an answer in which the source ended at `sourceEnd`.
    void reached(long end, long sourceEnd, long nowMs) {
        if (markEnd != NONE && end < markEnd && end < sourceEnd) return;
        if (end >= sourceEnd) {
            completeMs = nowMs;
            retentionMs = FOR_EVER;
        } else if (markEnd != NONE) {
            completeMs = Math.max(completeMs, markMs);
            retentionMs = markRetentionMs;
        }
        markEnd = end >= sourceEnd ? NONE : sourceEnd;
        markMs = nowMs;
        markRetentionMs = FOR_EVER;
    }

    /// Whether batches may be appended of which compaction has removed records.
    boolean allowsGap(long sourceEnd, long nowMs) {
        if (nowMs - completeMs <= retentionMs) return true;
        if (sourceEnd != firstEnd) return false;
        isRecountPending = true;
        return true;
    }

    /// The offsets `[from, to)` of `records` were appended.
    void appended(ByteBuffer records, long from, long to) {
        for (Batches batches = new Batches().over(records); batches.next(); ) {
            long last = batches.batch().lastOffset();
            if (last >= from && last < Math.min(to, firstEnd)) copied += count(batches.batch());
        }
    }

    /// Whether the next fetch is for the recount, at [#recountOffset].
    boolean recounts(long end) {
        return isRecountPending && end >= firstEnd;
    }

    long recountOffset() {
        return recountOffset;
    }

    /// Takes the next batches of the recount.
    ///
    /// @return false if the source has lost records since they were copied
    boolean recount(ByteBuffer records) {
        for (Batches batches = new Batches().over(records); recountOffset < firstEnd && batches.next(); ) {
            Batch batch = batches.batch();
            if (batch.lastOffset() < recountOffset) continue;
            if (batch.lastOffset() < firstEnd) recounted += count(batch);
            recountOffset = batch.nextOffset();
        }
        if (recountOffset < firstEnd) return true;
        isRecountPending = recounted != copied;
        // After a failed recount, the stopped partition keeps fetching at this offset, so it must be in range at the
        // source.
        recountOffset = firstEnd;
        return !isRecountPending;
    }

    /// A batch in a format before Kafka 0.11 does not tell its count, and shrinks if it loses records.
    private static long count(Batch batch) {
        return batch.isLegacy() ? batch.size() : batch.recordCount();
    }
}
