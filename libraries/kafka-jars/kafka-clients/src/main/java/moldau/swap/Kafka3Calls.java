package moldau.swap;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;

/// Methods that the clients had up to Kafka 3. The build lets [Consumer] and [Producer] call them.
public final class Kafka3Calls {
    private static final Duration JOINING_STEP = Duration.ofMillis(50);
    /// The longest wait for the first rebalance. It is the default of `max.poll.interval.ms`.
    private static final Duration JOINING_MAX = Duration.ofMinutes(5);

    private Kafka3Calls() {}

    /// Kafka 3's `poll(long)`, whose timeout excludes the first rebalance. Spark polls for 0 ms to get its assignment.
    public static <K, V> ConsumerRecords<K, V> poll(Consumer<K, V> consumer, long timeoutMs) {
        ConsumerRecords<K, V> records = consumer.poll(Duration.ofMillis(timeoutMs));
        long deadlineNanos = System.nanoTime() + JOINING_MAX.toNanos();
        while (records.isEmpty() && isJoining(consumer) && System.nanoTime() - deadlineNanos < 0) {
            records = consumer.poll(JOINING_STEP);
        }
        return records;
    }

    /// @return null if the group has committed nothing for the partition
    public static OffsetAndMetadata committed(Consumer<?, ?> consumer, TopicPartition partition) {
        return consumer.committed(Set.of(partition)).get(partition);
    }

    /// Commits with only a group id, so a rebalance cannot fence the commit.
    @SuppressWarnings("deprecation")
    public static void sendOffsetsToTransaction(Producer<?, ?> producer, Map<TopicPartition, OffsetAndMetadata> offsets,
            String groupId) {
        producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(groupId));
    }

    /// Whether the first rebalance is still under way. The generation id cannot show that, because it is set before the
    /// assignment.
    private static boolean isJoining(Consumer<?, ?> consumer) {
        return consumer.assignment().isEmpty() && consumer.metrics().values().stream().anyMatch(each ->
                each.metricName().name().equals("rebalance-total") && ((Number) each.metricValue()).longValue() == 0);
    }
}
