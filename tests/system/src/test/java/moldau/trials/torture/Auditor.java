package moldau.trials.torture;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import moldau.client.Received;
import moldau.trials.torture.Books.Entry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Reads committed records of all partitions into its books, as far as it is told to.
abstract class Auditor implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(50);

    private final Books books = new Books();

    Books books() {
        return books;
    }

    /// Reads what there is, waiting for a moment if there is nothing.
    abstract void read();

    abstract long position(int partition);

    @Override
    public abstract void close();

    /// Reads up to `ends`.
    ///
    /// @return whether it got there before `deadlineNanos`
    boolean readTo(List<Long> ends, long deadlineNanos) {
        while (IntStream.range(0, ends.size()).anyMatch(each -> position(each) < ends.get(each))) {
            if (System.nanoTime() - deadlineNanos > 0) return false;
            read();
        }
        return true;
    }

    /// With Apache Kafka's consumer.
    static final class Apaches extends Auditor {
        private final KafkaConsumer<String, String> consumer;

        Apaches(String bootstrap, int partitions) {
            consumer = new KafkaConsumer<>(
                    Map.<String, Object>of("bootstrap.servers", bootstrap, "auto.offset.reset", "none",
                            "isolation.level", "read_committed"),
                    new StringDeserializer(), new StringDeserializer());
            consumer.assign(IntStream.range(0, partitions).mapToObj(Apaches::partition).toList());
            for (TopicPartition each : consumer.assignment()) consumer.seek(each, 0);
        }

        private static TopicPartition partition(int index) {
            return new TopicPartition(Cluster.TOPIC, index);
        }

        @Override
        void read() {
            for (ConsumerRecord<String, String> each : consumer.poll(POLL)) {
                books().read(Entry.of(each.key(), each.value()));
            }
        }

        @Override
        long position(int partition) {
            return consumer.position(partition(partition));
        }

        @Override
        public void close() {
            consumer.close();
        }
    }

    /// With ours.
    static final class Ours extends Auditor {
        private final moldau.client.Consumer consumer;

        Ours(String bootstrap, int partitions) {
            consumer = moldau.client.Consumer.open(Map.of("bootstrap.servers", bootstrap,
                    "auto.offset.reset", "earliest", "isolation.level", "read_committed"));
            consumer.assign(IntStream.range(0, partitions).mapToObj(Ours::partition).toList());
            for (int i = 0; i < partitions; i++) consumer.seek(partition(i), 0);
        }

        private static moldau.client.TopicPartition partition(int index) {
            return new moldau.client.TopicPartition(Cluster.TOPIC, index);
        }

        @Override
        void read() {
            for (Received each : consumer.poll(POLL)) {
                books().read(Entry.of(new String(each.key(), UTF_8), new String(each.value(), UTF_8)));
            }
        }

        @Override
        long position(int partition) {
            return consumer.position(partition(partition));
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
