import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.CRC32;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// Writes an aborted and a committed transaction with the client of 0.5.0. It takes an address.
final class AbortAndCommit {
    private AbortAndCommit() {}

    public static void main(String[] args) {
        Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "transactional.id", "clerk");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            write(producer, "aborted");
            producer.abortTransaction();
            write(producer, "committed");
            producer.commitTransaction();
        }
    }

    /// Keys get the partitions that librdkafka would give them.
    private static void write(KafkaProducer<String, String> producer, String value) {
        producer.beginTransaction();
        for (int i = 0; i < 30; i++) {
            String key = Integer.toString(i);
            var hash = new CRC32();
            hash.update(key.getBytes(StandardCharsets.UTF_8));
            producer.send(new ProducerRecord<>("ledger", (int) (hash.getValue() % 3), key, value));
        }
        producer.flush();
    }
}
