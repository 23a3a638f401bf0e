package moldau.trials.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// What a program does that moves money in transactions of Apache Kafka, and all that it sees of it. Its twin has
/// other imports and has to see the same.
public final class Transfers implements BiFunction<String, String, List<String>> {
    private final List<String> seen = new ArrayList<>();
    private String address;
    private String topic;

    /// @param address of a broker
    /// @param topic that is there, with three partitions and nothing in them
    @Override
    public List<String> apply(String address, String topic) {
        this.address = address;
        this.topic = topic;
        try (var producer = producer()) {
            attempt("begin", producer::beginTransaction);
            producer.initTransactions();
            commitAndAbort(producer);
            readAndWrite(producer);
            fence(producer);
        }
        attempt("no transactions", () -> {
            try (var plain = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, address),
                    new StringSerializer(), new IntegerSerializer())) {
                plain.initTransactions();
            }
        });
        return seen;
    }

    private void say(Object... parts) {
        var line = new StringBuilder();
        for (Object each : parts) line.append(line.isEmpty() ? "" : " ").append(each);
        seen.add(line.toString().replace(topic, "TOPIC"));
    }

    private void attempt(String what, Runnable step) {
        try {
            step.run();
            say(what, "went well");
        } catch (IllegalStateException e) {
            say(what, "comes at the wrong time");
        }
    }

    private KafkaProducer<String, Integer> producer() {
        Map<String, Object> settings = new HashMap<>();
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, topic + "-transfers");
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, IntegerSerializer.class);
        return new KafkaProducer<>(settings);
    }

    private void commitAndAbort(KafkaProducer<String, Integer> producer) {
        for (int i = 0; i < 6; i++) {
            producer.beginTransaction();
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, "transfer " + i, i % 2 == 0 ? i : -i));
            }
            if (i % 2 == 0) producer.commitTransaction();
            else producer.abortTransaction();
        }
        producer.beginTransaction();
        producer.commitTransaction();
        producer.beginTransaction();
        producer.abortTransaction();
        attempt("commit", producer::commitTransaction);
        read("read_committed", 9);
        say("all", read("read_uncommitted", 9) >= 9);
    }

    private int read(String isolation, int count) {
        Map<String, Object> settings = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, address,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        var lines = new TreeSet<String>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new IntegerDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1),
                    new TopicPartition(topic, 2)));
            long deadline = System.nanoTime() + 30_000_000_000L;
            while (lines.size() < count && System.nanoTime() < deadline) {
                for (ConsumerRecord<String, Integer> each : consumer.poll(Duration.ofMillis(200))) {
                    lines.add(each.partition() + " " + each.key() + " " + each.value());
                }
            }
        }
        if (isolation.equals("read_committed")) lines.forEach(this::say);
        return lines.size();
    }

    private void readAndWrite(KafkaProducer<String, Integer> producer) {
        var partition = new TopicPartition(topic, 0);
        Map<String, Object> settings = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, address,
                ConsumerConfig.GROUP_ID_CONFIG, topic + "-group", ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new IntegerDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (consumer.poll(Duration.ofMillis(100)).isEmpty()) continue;
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(1)), consumer.groupMetadata());
            producer.abortTransaction();
            say("committed", consumer.committed(Set.of(partition)).get(partition));
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, 1, "with offsets", 7));
            producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(2)), consumer.groupMetadata());
            producer.commitTransaction();
            say("committed", consumer.committed(Set.of(partition)).get(partition).offset());
        }
    }

    private void fence(KafkaProducer<String, Integer> old) {
        old.beginTransaction();
        old.send(new ProducerRecord<>(topic, 2, "of the old one", 1));
        old.flush();
        try (var next = producer()) {
            next.initTransactions();
            try {
                old.send(new ProducerRecord<>(topic, 2, "of the old one", 2));
                old.commitTransaction();
                say("both may write");
            } catch (ProducerFencedException | InvalidProducerEpochException e) {
                // Which of them depends on who says it first: the coordinator or the partition's leader.
                say("fenced");
            }
            next.beginTransaction();
            next.send(new ProducerRecord<>(topic, 2, "of the new one", 3));
            next.commitTransaction();
        }
        read("read_committed", 11);
    }
}
