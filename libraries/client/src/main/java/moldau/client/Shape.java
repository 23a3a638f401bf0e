package moldau.client;

import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// What records become as they are read. Made where the bytes lie, so that a program that wants text or
/// numbers has no array made for each of them first.
///
/// What it throws stops the reading in front of that record: each [Consumer#poll] throws it again, until the
/// program seeks to another place.
public interface Shape<R> {
    /// Records that own their bytes.
    Shape<Received> RECEIVED = (partition, batch, at) -> new Received(partition.topic(), partition.partition(),
            at.offset(), at.timestamp(), batch.isAppendTime(), at.keyBytes(), at.valueBytes(), at.headers(),
            batch.leaderEpoch());

    /// @param at the record, borrowed until this returns
    R of(TopicPartition partition, Batch batch, Records at);
}
