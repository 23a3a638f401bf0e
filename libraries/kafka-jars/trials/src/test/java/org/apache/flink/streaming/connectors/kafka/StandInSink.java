package org.apache.flink.streaming.connectors.kafka;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Starts transactions from the package of Flink's old sink, by which the producer recognizes that sink.
public final class StandInSink {
    private StandInSink() {}

    /// @param arguments the bootstrap servers
    public static void main(String[] arguments) {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "transactional.id", "sink");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
        } catch (UnsupportedOperationException refused) {
            System.out.println(refused.getMessage());
        }
    }
}
