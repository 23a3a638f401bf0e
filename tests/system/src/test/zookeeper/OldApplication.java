import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Runs on the clients of an old release, with the arguments ADDRESS FIRST END. It writes the numbers from FIRST up to
/// END to `orders`, copies those to `invoices` in transactions, and reads them there. It prints what it has sent and
/// read, and stops at the first byte of its input.
public final class OldApplication {
    private static final Duration POLL = Duration.ofMillis(50);

    private OldApplication() {}

    public static void main(String[] words) throws Exception {
        String address = words[0];
        try (var shop = producer(address, "compression.type", "snappy");
                var billing = producer(address, "transactional.id", "billing");
                var orders = consumer(address, "billing", "orders");
                var invoices = consumer(address, "mailing", "invoices")) {
            billing.initTransactions();
            for (long next = Long.parseLong(words[1]); !isStopped(); next++) {
                copy(orders, billing);
                invoices.poll(POLL).forEach(each -> System.out.println("read " + each.value()));
                invoices.commitSync();
                if (next >= Long.parseLong(words[2])) continue;
                shop.send(new ProducerRecord<>("orders", "key-" + next, Long.toString(next))).get();
                System.out.println("sent " + next);
            }
        }
    }

    private static boolean isStopped() throws IOException, InterruptedException {
        Thread.sleep(POLL.toMillis());
        return System.in.available() > 0;
    }

    private static void copy(KafkaConsumer<String, String> from, KafkaProducer<String, String> to) {
        var records = from.poll(POLL);
        if (records.isEmpty()) return;
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        to.beginTransaction();
        for (var each : records) {
            to.send(new ProducerRecord<>("invoices", each.key(), each.value()));
            offsets.put(new TopicPartition(each.topic(), each.partition()), new OffsetAndMetadata(each.offset() + 1));
        }
        to.sendOffsetsToTransaction(offsets, "billing");
        to.commitTransaction();
    }

    private static KafkaProducer<String, String> producer(String address, String key, String value) {
        return new KafkaProducer<>(Map.of("bootstrap.servers", address, "enable.idempotence", true, key, value),
                new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String address, String group, String topic) {
        var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", address, "group.id", group,
                "enable.auto.commit", false, "auto.offset.reset", "earliest", "isolation.level", "read_committed",
                "session.timeout.ms", 25_000), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }
}
