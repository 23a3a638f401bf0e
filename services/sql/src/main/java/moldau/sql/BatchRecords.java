package moldau.sql;

import moldau.base.fault.Malformed;
import moldau.sql.TopicSource.Slice;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Walks the records of one batch after another. For one thread.
final class BatchRecords implements AutoCloseable {
    private final RecordReader reader;
    private final Records at = new Records();
    private Slice slice;
    private Batch batch;
    private int count;
    private int seen;
    private long records;

    BatchRecords(RecordReader reader) {
        this.reader = reader;
    }

    /// Starts reading a batch. The caller must not modify it until [#readOn] returns true.
    void begin(Slice of, Batch next) {
        slice = of;
        batch = next;
        count = next.recordCount();
        seen = 0;
    }

    /// Hands the reader the records that belong to the slice, and returns false if it is full before their end.
    boolean readOn() {
        while (seen < count) {
            if (reader.isFull()) return false;
            advance();
            if (!slice.contains(at.offset())) continue;
            records++;
            reader.read(slice.partition(), batch, at);
        }
        return true;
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

    /// How many records of the slices were read.
    long records() {
        return records;
    }

    @Override
    public void close() {
        at.close();
    }
}
