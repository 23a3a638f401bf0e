package moldau.cli.sql;

import java.util.List;
import moldau.base.fault.Malformed;
import moldau.cli.sql.TopicSource.Slice;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Records;

/// Turns one batch after another into rows, a few at a time. For one thread.
final class BatchRows implements AutoCloseable {
    private final RowMaker maker;
    private final PlainRecords plain = new PlainRecords();
    /// The full record decoder. It catches up with `plain` only when the fast path cannot handle a record.
    private final Records full = new Records();
    private Slice slice;
    private Batch batch;
    private boolean isPlain;
    private int count;
    private int seen;
    private int seenInFull;
    private long records;

    BatchRows(RowMaker maker) {
        this.maker = maker;
    }

    /// Starts reading a batch. The caller must not modify it until [#hasMore] returns false.
    void begin(Slice of, Batch next) {
        slice = of;
        batch = next;
        count = next.recordCount();
        seen = 0;
        seenInFull = 0;
        isPlain = next.codec() == Codec.NONE && maker.needsOnlyFields();
        if (isPlain) plain.over(next);
    }

    boolean hasMore() {
        return seen < count;
    }

    /// Adds the rows of the next records that belong to the slice, until the list has `rowsMax`, or the texts of
    /// the new rows have `bytesMax`.
    ///
    /// @return the size of those texts
    long fill(List<Object[]> rows, int rowsMax, long bytesMax) {
        long bytes = 0;
        while (seen < count && rows.size() < rowsMax && bytes < bytesMax) {
            int before = rows.size();
            seen++;
            if (!isPlain || !plain.next() || !addPlain(rows)) addInFull(rows);
            if (rows.size() == before) continue;
            for (Object cell : rows.get(before)) if (cell instanceof byte[] text) bytes += text.length;
        }
        return bytes;
    }

    private boolean addPlain(List<Object[]> rows) {
        if (!slice.contains(plain.offset)) return true;
        if (maker.wantsTime(plain.timestampMs)) {
            Object[] cells = maker.scan(slice.partition(), plain);
            if (cells == null) return false;
            rows.add(cells);
        }
        records++;
        return true;
    }

    private void addInFull(List<Object[]> rows) {
        try {
            if (seenInFull == 0) full.over(batch);
            for (; seenInFull < seen; seenInFull++) full.next();
        } catch (Malformed e) {
            throw LockedDatabase.failure(slice.partition() + ": the batch at offset " + batch.baseOffset()
                    + " is corrupt: " + e.getMessage());
        }
        if (!slice.contains(full.offset())) return;
        records++;
        if (maker.wantsTime(full.timestamp())) rows.add(maker.read(slice.partition(), batch, full));
    }

    /// How many records of the slices were read.
    long records() {
        return records;
    }

    @Override
    public void close() {
        full.close();
    }
}
