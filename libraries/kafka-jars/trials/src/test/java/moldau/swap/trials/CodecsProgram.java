package moldau.swap.trials;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Writes small and large records with each codec, and prints the codecs whose records it reads back unchanged.
final class CodecsProgram {

    private CodecsProgram() {}

    static void main(String[] arguments) {
        var random = new Random(1);
        List<byte[]> values = Stream.of(0, 10, 70_000, 900_000).map(size -> {
            byte[] noise = new byte[size / 3];
            random.nextBytes(noise);
            return Arrays.copyOf(noise, size);
        }).toList();
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", arguments[0], "compression.type", codec, "auto.offset.reset", "earliest");
            try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
                values.forEach(each -> producer.send(new ProducerRecord<>(codec, 0, null, each)));
            }
            var read = new ArrayList<byte[]>();
            var bytes = new ByteArrayDeserializer();
            try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
                consumer.assign(List.of(new TopicPartition(codec, 0)));
                while (read.size() < values.size()) {
                    consumer.poll(Duration.ofSeconds(1)).forEach(each -> read.add(each.value()));
                }
            }
            if (Arrays.deepEquals(values.toArray(), read.toArray())) System.out.println(codec);
        }
    }
}
