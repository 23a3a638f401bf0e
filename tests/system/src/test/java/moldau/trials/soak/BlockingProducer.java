package moldau.trials.soak;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/// An idempotent producer of Apache Kafka that sends one record at a time.
final class BlockingProducer {
    private final KafkaProducer<String, String> producer;
    private volatile long acknowledged;
    private volatile long failed;

    BlockingProducer(String bootstrap) {
        producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", bootstrap, "acks", "all",
                "enable.idempotence", "true", "linger.ms", "0"), new StringSerializer(), new StringSerializer());
    }

    /// Returns the record's offset. Without an offset, the record may or may not have been written.
    synchronized OptionalLong send(ProducerRecord<String, String> record) throws InterruptedException {
        try {
            long offset = producer.send(record).get().offset();
            acknowledged++;
            return OptionalLong.of(offset);
        } catch (ExecutionException e) {
            System.out.println("A record for " + record.topic() + " failed: " + e.getCause());
            failed++;
            return OptionalLong.empty();
        }
    }

    long acknowledged() {
        return acknowledged;
    }

    String figures() {
        return "%d records acknowledged, %d failed".formatted(acknowledged, failed);
    }
}
