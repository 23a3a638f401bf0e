package moldau.cli.sql;

import moldau.wire.Varint;
import moldau.wire.batch.Batch;

/// Walks the records of an uncompressed batch in an array, faster than [moldau.wire.batch.Records]. It
/// shows only the value of a record without headers, and leaves every other record to that class.
final class PlainRecords {
    byte[] bytes;
    long offset;
    long timestampMs;
    int valuePosition;
    /// -1 for a tombstone.
    int valueSize;

    private long baseOffset;
    private long baseTimestampMs;
    private long appendTimeMs;
    private int at;
    private int nextRecord;
    private int end;

    void over(Batch batch) {
        bytes = batch.buffer().array();
        baseOffset = batch.baseOffset();
        baseTimestampMs = batch.baseTimestamp();
        appendTimeMs = batch.isAppendTime() ? batch.maxTimestamp() : Batch.NO_TIMESTAMP;
        nextRecord = batch.buffer().arrayOffset() + batch.recordsPosition();
        end = nextRecord + batch.recordsSize();
    }

    /// Moves to the next record.
    ///
    /// @return false if that record has headers or is malformed
    boolean next() {
        at = nextRecord;
        long length = varint();
        if (length <= 0 || length > end - at) {
            nextRecord = end;
            return false;
        }
        nextRecord = at + (int) length;
        // The attributes are unused.
        at++;
        long timestampDelta = varint();
        timestampMs = appendTimeMs == Batch.NO_TIMESTAMP ? baseTimestampMs + timestampDelta : appendTimeMs;
        offset = baseOffset + varint();
        long keySize = varint();
        if (keySize < -1 || keySize > nextRecord - at) return false;
        at += (int) Math.max(keySize, 0);
        long size = varint();
        valuePosition = at;
        valueSize = (int) size;
        // One zero follows the value, which is the number of headers.
        return size >= -1 && Math.max(size, 0) == nextRecord - at - 1 && bytes[nextRecord - 1] == 0;
    }

    /// @return [Long#MIN_VALUE] if the batch ends first
    private long varint() {
        long folded = 0;
        int position = at;
        for (int shift = 0; position < end; shift += 7) {
            byte octet = bytes[position++];
            folded |= (octet & 0x7fL) << shift;
            if (octet >= 0) {
                at = position;
                return Varint.unzigzag(folded);
            }
        }
        return Long.MIN_VALUE;
    }
}
