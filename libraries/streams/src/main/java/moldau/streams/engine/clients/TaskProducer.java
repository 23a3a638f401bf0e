package moldau.streams.engine.clients;

import java.util.Map;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;

/// The producer operations that a stream thread needs. With a `transactional.id`, transactions begin implicitly.
public interface TaskProducer extends AutoCloseable {
    void send(Event event, Receipt receipt);

    /// Returns the topic's partition count, and blocks if its metadata must be fetched first.
    int partitions(String topic);

    /// Sends buffered records without waiting for `linger.ms`, if the producer supports that.
    void sendNow();

    void flush();

    /// Aborts the open transaction, including one left by an earlier producer with this `transactional.id`. A
    /// transactional producer needs this call before its first record.
    void abort();

    /// Commits the transaction together with the consumed offsets.
    void commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership);

    /// Whether [#offerCommit] can leave the transaction open when a rebalance rejects the offsets. Kafka's producer
    /// must abort the transaction after any rejection.
    default boolean survivesRebalances() {
        return false;
    }

    /// Tries to commit the transaction while the group rebalances.
    ///
    /// @return false if the generation has ended, and the transaction is still open
    default boolean offerCommit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership) {
        commit(offsets, membership);
        return true;
    }

    /// Returns the producer's metrics. Callable from any thread.
    Map<MetricName, ? extends Metric> metrics();

    /// Returns how many bytes of `buffer.memory` are in use, according to the producer's metrics.
    default long heldBytes() {
        double bytes = 0;
        for (Metric each : metrics().values()) {
            String name = each.metricName().name();
            if (name.equals("buffer-total-bytes")) bytes += ((Number) each.metricValue()).doubleValue();
            if (name.equals("buffer-available-bytes")) bytes -= ((Number) each.metricValue()).doubleValue();
        }
        return (long) bytes;
    }

    @Override
    void close();
}
