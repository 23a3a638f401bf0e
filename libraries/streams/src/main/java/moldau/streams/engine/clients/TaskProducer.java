package moldau.streams.engine.clients;

import java.util.Map;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;

/// What a thread asks of a producer. With a `transactional.id`, a transaction begins by itself.
public interface TaskProducer extends AutoCloseable {
    void send(Event event, Receipt receipt);

    /// Blocks if that is not known yet.
    int partitions(String topic);

    /// Lets records go that wait for others to go with them, if it can.
    void sendNow();

    void flush();

    /// Gives up the open transaction, also one of an earlier producer of this name. Comes before the first record.
    void abort();

    /// Commits the transaction, together with what the group has read for it.
    void commit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership);

    /// Whether [#offerCommit] can leave the transaction open. Kafka's producer must abort it after any refusal.
    default boolean survivesRebalances() {
        return false;
    }

    /// As [#commit], while the group rebalances.
    ///
    /// @return false if the generation has ended, and the transaction is still open
    default boolean offerCommit(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata membership) {
        commit(offsets, membership);
        return true;
    }

    /// What the client counts. Callable from any thread.
    Map<MetricName, ? extends Metric> metrics();

    /// What records take of `buffer.memory`, by those.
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
