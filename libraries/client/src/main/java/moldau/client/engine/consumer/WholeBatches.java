package moldau.client.engine.consumer;

import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;

/// Converts whole batches, for programs that read the records themselves. A consumer from `openForBatches`
/// returns and counts batches instead of records. It still verifies checksums, and leaves out transaction markers and
/// aborted batches.
public interface WholeBatches<R> {
    /// Converts one batch.
    ///
    /// @param batch is valid only during this call, and may begin before the consumer's position
    R of(TopicPartition partition, Batch batch);
}
