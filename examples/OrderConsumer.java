import java.time.Duration;
import java.util.List;
import java.util.Map;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.consumer.KafkaConsumer;

/// Prints each order, and commits its offset afterwards, so that a crash skips no order.
public class OrderConsumer {
    public static void main(String[] args) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", args.length > 0 ? args[0] : "localhost:9092",
                "group.id", "billing",
                "auto.offset.reset", "earliest",
                "enable.auto.commit", false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                var orders = consumer.poll(Duration.ofSeconds(1));
                for (var order : orders) System.out.println(order.key() + " ordered " + order.value());
                if (!orders.isEmpty()) consumer.commitSync();
            }
        }
    }
}
