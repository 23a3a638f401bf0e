package moldau.client.engine.share;

import moldau.client.TopicPartition;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Converts a share group's records directly from the fetched bytes. The poll rethrows its exceptions.
@FunctionalInterface
public interface DeliveryShape<R> {
    /// @param at the record, borrowed until this returns
    /// @param deliveries how often it has been delivered, this time included
    R of(TopicPartition partition, Batch batch, Records at, short deliveries);

    /// Whether it looks at keys, values or headers. If not, records are passed over without being held in one piece.
    default boolean needsContent() {
        return true;
    }

    /// Whether there is memory for a response of this size. It is asked on the client's event loop.
    default boolean admits(int responseBytes) {
        return true;
    }
}
