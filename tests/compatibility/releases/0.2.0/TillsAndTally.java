import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Materialized;

/// Writes transactions and counts words with the libraries of 0.2.0. It takes an address and a state directory.
final class TillsAndTally {
    private static final int WORDS = 500;

    private TillsAndTally() {}

    public static void main(String[] args) throws InterruptedException {
        transact(args[0], "till-1");
        transact(args[0], "till-2");
        try (var producer = producer(Map.of("bootstrap.servers", args[0]))) {
            for (int i = 0; i < WORDS; i++) producer.send(new ProducerRecord<>("words", "w" + i % 50, "x"));
        }
        count(args[0], args[1]);
    }

    private static void transact(String address, String id) {
        try (var producer = producer(
                Map.of("bootstrap.servers", address, "transactional.id", id, "transaction.timeout.ms", "900000"))) {
            producer.initTransactions();
            for (int i = 0; i < 40; i++) {
                producer.beginTransaction();
                for (int k = 0; k < 5; k++) {
                    producer.send(new ProducerRecord<>("money", "acct" + (i + k) % 17, id + " " + i + " " + k));
                }
                if (i == 20) {
                    producer.sendOffsetsToTransaction(Map.of(new TopicPartition("words", 0), new OffsetAndMetadata(7)),
                            new ConsumerGroupMetadata("till", -1, "", Optional.empty()));
                }
                producer.flush();
                if (i % 4 == 3) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
    }

    private static void count(String address, String stateDirectory) throws InterruptedException {
        var unread = new CountDownLatch(WORDS);
        var builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String())).peek((_, _) -> unread.countDown())
                .groupByKey().count(Materialized.as("counts"));
        var settings = new Properties();
        settings.putAll(Map.of("bootstrap.servers", address, "application.id", "tally", "state.dir", stateDirectory));
        try (var streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            unread.await();
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
