package moldau.sql;

import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// What a [SliceReader] does with each record.
@FunctionalInterface
interface RecordReader {
    /// @param at is at the record
    void read(TopicPartition partition, Batch batch, Records at);

    /// Whether it takes no more records for now.
    default boolean isFull() {
        return false;
    }
}
