package moldau.client.engine.consumer;

import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// The record converter of a consumer with a memory budget, such as one inside a node. Such a consumer fetches only
/// after it has returned all buffered records, decompresses one record at a time, and uses no fetch session.
public interface BoundedShape<R> extends Shape<R> {
    /// The window of zstd at its usual level, without which no large batch of that codec could be read.
    int PIECE_BYTES_MIN = 2 << 20;

    /// The responses that the consumer holds. Each call returns the same object.
    FetchClaims claims();

    /// The most that is unpacked in one piece; see [Records#Records(int)].
    int pieceBytesMax();

    /// Decides whether a record is decompressed. An exception ends the poll, and the next poll calls this again.
    ///
    /// @param before the iterator, positioned before the record
    /// @return false to skip the record's content
    boolean admits(Records before, int recordBytes);

    /// Returns the placeholder for a record whose content was skipped.
    ///
    /// @param at has the record's offset, timestamp and sizes, but not its content
    R passedOver(TopicPartition partition, Batch batch, Records at);

    /// Returns the placeholder for one offset of a batch that is too large to fetch or decompress. The offset may not
    /// have a record.
    R ofLargeBatch(TopicPartition partition, long offset, int batchBytes);

    /// Is called when all fetched records have been returned or dropped, and the decompression buffers are freed.
    void drained();
}
