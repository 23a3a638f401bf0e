package moldau.log;

import java.nio.ByteBuffer;
import moldau.base.Saturating;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.BatchRewriter;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;

/// Decides what of one batch survives compaction (KIP-58, KIP-98, KIP-534).
///
/// Records keep their offsets, and batches the range they cover. A tombstone, or a marker whose
/// data is gone, first gets a date (the batch's delete horizon) and goes when a later cleaning
/// finds the date passed: until then every reader has had time to see it. The formats before Kafka 0.11 have no
/// place for a date, so what of them does not stay as it is becomes a batch of today's.
final class BatchCleaner implements AutoCloseable {
    private final long nowMs;
    private final long deleteRetentionMs;
    private final long unpackedBytesMax;
    private final Records records = Records.withinHeap();
    private final BatchRewriter rewriter = new BatchRewriter();
    private final BatchBuilder builder = new BatchBuilder();
    private long keptFrom = Long.MAX_VALUE;
    private long purgedEnd;

    BatchCleaner(long nowMs, long deleteRetentionMs, long unpackedBytesMax) {
        this.nowMs = nowMs;
        this.deleteRetentionMs = deleteRetentionMs;
        this.unpackedBytesMax = unpackedBytesMax;
    }

    void keepDeletionsFrom(long offset) {
        keptFrom = offset;
    }

    /// The offset after the last batch that has lost a tombstone or a marker to its date since the last call; 0 if
    /// there is none.
    long takePurgedEnd() {
        long taken = purgedEnd;
        purgedEnd = 0;
        return taken;
    }

    /// @param batch whole in its buffer
    /// @param discard its records may go whatever their keys: aborted data, or a marker without
    /// data
    /// @param keepEmpty what remains of it when all records go: its bare header, or nothing
    /// @return the bytes of what stays, perhaps the batch itself where it lies; null for nothing
    /// @throws moldau.base.fault.Malformed if its records cannot be read
    ByteBuffer clean(Batch batch, KeyOffsets newest, boolean discard, boolean keepEmpty) {
        try {
            return batch.isControl() ? control(batch, discard, keepEmpty) : data(batch, newest, discard, keepEmpty);
        } finally {
            records.release();
        }
    }

    private ByteBuffer data(Batch batch, KeyOffsets newest, boolean discard, boolean keepEmpty) {
        if (discard) return keepEmpty ? bareHeader(batch) : null;
        int kept = 0;
        int tombstones = 0;
        records.over(batch, unpackedBytesMax);
        while (records.nextKey()) {
            if (!stays(batch, newest)) continue;
            kept++;
            if (!records.hasValue()) tombstones++;
        }
        boolean needsHorizon = tombstones > 0 && !isDated(batch) && horizon(batch) != Batch.NO_TIMESTAMP;
        if (kept == records.count() && kept > 0 && !needsHorizon) return whole(batch);
        if (kept == 0) return keepEmpty ? bareHeader(batch) : null;
        return rebuilt(batch, newest, tombstones > 0 ? horizon(batch) : Batch.NO_TIMESTAMP);
    }

    private ByteBuffer control(Batch batch, boolean discard, boolean keepEmpty) {
        if (!discard || horizon(batch) == Batch.NO_TIMESTAMP) return whole(batch);
        if (!isDated(batch)) return rebuilt(batch, null, horizon(batch));
        // A marker whose header is needed keeps its record too, because kafka-python fails on a marker without one.
        if (!isExpired(batch) || keepEmpty) return whole(batch);
        if (batch.recordCount() > 0) purgedEnd = batch.nextOffset();
        return null;
    }

    private boolean stays(Batch batch, KeyOffsets newest) {
        if (newest == null) return true;
        if (!records.hasKey() || records.offset() < newest.get(records.key())) return false;
        if (records.hasValue() || !isExpired(batch)) return true;
        purgedEnd = batch.nextOffset();
        return false;
    }

    private boolean isExpired(Batch batch) {
        return isDated(batch) && batch.deleteHorizonMs() <= nowMs && batch.lastOffset() < keptFrom;
    }

    /// What is kept for ever gets no date, so that a shorter `delete.retention.ms` can still apply to it later.
    private long horizon(Batch batch) {
        if (isDated(batch)) return batch.deleteHorizonMs();
        long horizonMs = Saturating.plus(nowMs, deleteRetentionMs);
        return horizonMs == Saturating.NEVER ? Batch.NO_TIMESTAMP : horizonMs;
    }

    /// A negative date is no date: releases up to 0.4.0 wrote one for tombstones that were to stay for ever.
    private static boolean isDated(Batch batch) {
        return batch.deleteHorizonMs() >= 0;
    }

    private ByteBuffer rebuilt(Batch batch, KeyOffsets newest, long horizonMs) {
        records.over(batch, unpackedBytesMax);
        if (records.count() == 0) {
            return builder.begin(batch.baseOffset(), horizonMs).build(head(batch), batch.lastOffset());
        }
        // A batch grows only if its producer has compressed it far better than we do.
        long bytesMax = Math.max(2L * batch.size(), records.pieceBytesMax());
        rewriter.begin(head(batch).withBaseOffset(records.baseOffset()), horizonMs, bytesMax);
        while (records.nextKey()) {
            if (stays(batch, newest)) rewriter.copy(records, records.offset());
        }
        ByteBuffer rebuilt = rewriter.finish(batch.lastOffset());
        // Leaving it whole would bring its old values back once their tombstones have gone.
        if (rebuilt == null) throw new TooLargeToUnpack("a recompressed batch", rewriter.size(), bytesMax);
        return rebuilt;
    }

    /// Its offsets, producer and epoch without records.
    private ByteBuffer bareHeader(Batch batch) {
        builder.begin(batch.baseOffset());
        ByteBuffer bare = builder.build(head(batch), batch.lastOffset());
        if (!batch.isAppendTime()) new Batch().wrap(bare).patchMaxTimestamp(batch.maxTimestamp());
        return bare;
    }

    /// Its offsets and epoch only. Without the producer: one whose transaction ended long ago must not seem
    /// to have begun it. Without a time: whoever looks for the newest record would come here.
    ByteBuffer emptyRange(Batch batch) {
        builder.begin(batch.baseOffset());
        Head head = Head.DEFAULT.withBaseOffset(batch.baseOffset()).withLeaderEpoch(batch.leaderEpoch());
        return builder.build(head, batch.lastOffset());
    }

    private static Head head(Batch batch) {
        return Head.of(batch, Compression.of(batch.codec()));
    }

    /// The batch itself, where it lies.
    static ByteBuffer whole(Batch batch) {
        return batch.buffer().duplicate()
            .limit(batch.position() + batch.size()).position(batch.position());
    }

    @Override
    public void close() {
        records.close();
        rewriter.close();
        builder.close();
    }
}
