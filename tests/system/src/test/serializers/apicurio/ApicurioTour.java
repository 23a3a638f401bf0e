import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import shop.Customer;
import shop.Order;

/// Writes Avro's generated classes by each way in which a serializer finds its schema, and reads them back.
public class ApicurioTour {
    /// @param words brokers, the registry's address, a topic
    public static void main(String[] words) throws Exception {
        Map<String, Object> common = Map.of("bootstrap.servers", words[0], "apicurio.registry.url", words[1],
                "key.serializer", "org.apache.kafka.common.serialization.StringSerializer",
                "key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer",
                "value.serializer", "io.apicurio.registry.serde.avro.AvroKafkaSerializer",
                "value.deserializer", "io.apicurio.registry.serde.avro.AvroKafkaDeserializer",
                "apicurio.registry.use-specific-avro-reader", "true", "auto.offset.reset", "earliest");
        // Version 2 looks nested records up as references, so it has to register them so.
        List<Map<String, Object>> ways = List.of(
                Map.of("apicurio.registry.auto-register", "true", "apicurio.registry.dereference-schema", "false"),
                Map.of("apicurio.registry.find-latest", "true"), Map.of());
        long total = 0;
        for (Map<String, Object> way : ways) {
            var settings = new HashMap<>(common);
            settings.putAll(way);
            try (var producer = new KafkaProducer<String, Order>(settings)) {
                producer.send(new ProducerRecord<>(words[2], new Order(++total, new Customer("Ann")))).get();
            }
        }
        try (var consumer = new KafkaConsumer<String, Order>(common)) {
            consumer.assign(List.of(new TopicPartition(words[2], 0)));
            while (total > 0) {
                for (var each : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println("read " + each.value().getTotal() + " " + each.value().getCustomer().getName());
                    total--;
                }
            }
        }
        System.exit(0);
    }
}
