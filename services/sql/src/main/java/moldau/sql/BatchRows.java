package moldau.sql;

import java.util.List;
import moldau.base.fault.Malformed;
import moldau.sql.TopicSource.Slice;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Turns one batch after another into rows, a few at a time. For one thread.
final class BatchRows implements AutoCloseable {
    private final RecordReader reader;
    private final ScanBounds.Range timesMs;
    private final Records at = new Records();
    private Slice slice;
    private Batch batch;
    private int count;
    private int seen;
    private long records;
    private long skipped;

    BatchRows(RecordReader reader, ScanBounds.Range timesMs) {
        this.reader = reader;
        this.timesMs = timesMs;
    }

    /// Starts reading a batch. The caller must not modify it until [#hasMore] returns false.
    void begin(Slice of, Batch next) {
        slice = of;
        batch = next;
        count = next.recordCount();
        seen = 0;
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
            advance();
            if (!slice.contains(at.offset())) continue;
            records++;
            if (!timesMs.contains(at.timestamp())) continue;
            Object[] row = reader.read(slice.partition(), batch, at);
            if (row == null) {
                skipped++;
                continue;
            }
            rows.add(row);
            for (Object cell : row) if (cell instanceof byte[] text) bytes += text.length;
        }
        return bytes;
    }

    private void advance() {
        try {
            if (seen++ == 0) at.over(batch);
            at.next();
        } catch (Malformed e) {
            throw LockedDatabase.failure(slice.partition() + ": the batch at offset " + batch.baseOffset()
                    + " is corrupt: " + e.getMessage());
        }
    }

    long skipped() {
        return skipped;
    }

    /// How many records of the slices were read.
    long records() {
        return records;
    }

    @Override
    public void close() {
        at.close();
    }
}
