package moldau.sql;

import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// What a [SliceReader] does with each record.
@FunctionalInterface
interface RecordReader {
    /// @param at is at the record
    /// @return its row, or null if it gives none
    Object[] read(TopicPartition partition, Batch batch, Records at);
}
