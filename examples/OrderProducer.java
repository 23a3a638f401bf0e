import java.util.Map;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// Writes one order, and waits until the broker has acknowledged it.
public class OrderProducer {
    public static void main(String[] args) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", args.length > 0 ? args[0] : "localhost:9092");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var written = producer.send(new ProducerRecord<>("orders", "ann", "3 teas")).get();
            System.out.println("written at offset " + written.offset());
        }
    }
}
