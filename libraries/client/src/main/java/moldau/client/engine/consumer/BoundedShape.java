package moldau.client.engine.consumer;

import moldau.client.Shape;
import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// The shape of a consumer that has to ask for memory, as those inside a node do. Such a consumer fetches only when it
/// has handed out all that it had, unpacks one record at a time, and leaves no fetch session at the brokers.
public interface BoundedShape<R> extends Shape<R> {
    /// The window of zstd at its usual level, without which no large batch of that codec could be read.
    int PIECE_BYTES_MIN = 2 << 20;

    /// The responses that the consumer holds. Each call returns the same object.
    FetchClaims claims();

    /// The most that is unpacked in one piece; see [Records#Records(int)].
    int pieceBytesMax();

    /// Is asked before a record is unpacked. What it throws, the poll throws, and the next poll asks again.
    ///
    /// @param before stands before the record
    /// @return false to pass over the record
    boolean admits(Records before, int recordBytes);

    /// What a record becomes that was passed over.
    ///
    /// @param at shows its offset, time and sizes, and not its content
    R passedOver(TopicPartition partition, Batch batch, Records at);

    /// What is handed out for each offset of a batch that is too large to fetch or to unpack. Nobody knows whether the
    /// offset has a record.
    R ofLargeBatch(TopicPartition partition, long offset, int batchBytes);

    /// All that was fetched has been handed out or dropped, and nothing that was unpacked is kept.
    void drained();
}
