import java.util.HashMap;
import java.util.Map;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.parallel.ParallelConsumer;
import moldau.client.producer.KafkaProducer;

/// Ships orders in parallel, but in order for each customer. The key is the customer, and the value is the quantity.
public class ParallelOrders {
    public static void main(String[] args) {
        Map<String, Object> cluster = Map.of("bootstrap.servers", "localhost:9092");
        var settings = new HashMap<>(cluster);
        settings.put("group.id", "shipping");
        settings.put("auto.offset.reset", "earliest");

        var producer = new KafkaProducer<>(cluster, new ByteArraySerializer(), new ByteArraySerializer());
        var consumer = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer())
                .topics("orders")
                .deadLetters(producer, "orders-dead", 3)
                .start(order -> {
                    int pieces = Integer.parseInt(order.value());
                    Thread.sleep(1000);
                    System.out.println(pieces + " shipped to " + order.key());
                });
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            consumer.close();
            producer.close();
        }));
    }
}
