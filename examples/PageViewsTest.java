import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.test.Moldau;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the application against a broker in the test's own process.
@Timeout(60)
class PageViewsTest {
    @Test
    void countsUnknownVisitorsButNoBots() {
        try (var node = Moldau.builder().topic("views", 1).topic("views-per-page", 1).start();
                var streams = PageViews.create(node.bootstrapServers())) {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", node.bootstrapServers(), "group.id", "test", "auto.offset.reset", "earliest");
            long now = System.currentTimeMillis();
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("views", 0, now, "bot7", "/prices"));
                producer.send(new ProducerRecord<>("views", 0, now, null, "/home"));
            }
            streams.start();
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("views-per-page"));
                var first = consumer.poll(Duration.ofMinutes(1)).iterator().next();
                assertEquals("/home", first.key().split(" ")[0]);
                assertEquals("1", first.value());
            }
        }
    }
}
