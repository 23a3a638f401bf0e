package moldau.swap.trials;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/// Sends one record through a producer, Streams and a consumer, and prints the id of the trace that arrives.
final class TracedProgram {
    private TracedProgram() {}

    /// @param arguments the bootstrap servers and a state directory
    static void main(String[] arguments) throws Exception {
        Serde<String> text = Serdes.String();
        var settings = new Properties();
        settings.put("bootstrap.servers", arguments[0]);
        try (var producer = new KafkaProducer<>(settings, text.serializer(), text.serializer())) {
            producer.partitionsFor("out");
            producer.send(new ProducerRecord<>("in", "key", "value")).get();
        }
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(text, text)).mapValues(value -> value + "!")
                .to("out", Produced.with(text, text));
        try (var consumer = new KafkaConsumer<>(settings, text.deserializer(), text.deserializer())) {
            consumer.assign(List.of(new TopicPartition("out", 0)));
            consumer.seekToBeginning(consumer.assignment());
            settings.putAll(Map.of("application.id", "traced", "state.dir", arguments[1]));
            try (var streams = new KafkaStreams(builder.build(), settings)) {
                streams.start();
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMinutes(1))) {
                    String parent = new String(each.headers().lastHeader("traceparent").value(), UTF_8);
                    System.out.println(parent.split("-")[1]);
                }
            }
        }
    }
}
