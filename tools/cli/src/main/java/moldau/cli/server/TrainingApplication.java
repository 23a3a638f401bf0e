package moldau.cli.server;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Admin;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// What clients do in a [TrainingCluster]: they write with and without transactions, read in a group, and commit
/// offsets. The topic, the group and the transactional id have the application's name.
final class TrainingApplication implements AutoCloseable {
    private static final int PARTITIONS = 3;
    private static final int RECORDS = 300;
    private static final byte[] VALUE = new byte[1024];
    private static final Duration POLL = Duration.ofMillis(20);
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final String name;
    private final KafkaProducer<byte[], byte[]> producer;
    private final KafkaProducer<byte[], byte[]> transactional;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private int unread;

    TrainingApplication(Admin admin, String name, Map<String, String> client, String codec, String groupProtocol) {
        this.name = name;
        admin.createTopic(new Admin.NewTopic(name, PARTITIONS, (short) 3, Map.of()), false);
        producer = producer(with(client, Map.of("compression.type", codec)));
        transactional = producer(with(client, Map.of("transactional.id", name)));
        consumer = new KafkaConsumer<>(with(client, Map.of("group.id", name, "group.protocol", groupProtocol,
                "auto.offset.reset", "earliest", "isolation.level", "read_committed")),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(name));
        transactional.initTransactions();
    }

    private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /// Short pauses between attempts keep the training short.
    private static Map<String, Object> with(Map<String, String> client, Map<String, String> more) {
        var settings = new HashMap<String, Object>(client);
        settings.putAll(Map.of("retry.backoff.ms", "20", "retry.backoff.max.ms", "100"));
        settings.putAll(more);
        return settings;
    }

    /// Returns while the records are under way.
    void write() {
        send(producer, RECORDS);
    }

    private void send(KafkaProducer<byte[], byte[]> by, int count) {
        for (int i = 0; i < count; i++) by.send(new ProducerRecord<>(name, i % PARTITIONS, null, VALUE));
        unread += count;
    }

    /// Returns when all that was ever written has been read, and its offsets are committed.
    void writeAndRead() {
        write();
        transactional.beginTransaction();
        send(transactional, PARTITIONS);
        transactional.commitTransaction();
        for (long beganNanos = System.nanoTime(); unread > 0; unread -= consumer.poll(POLL).count()) {
            if (System.nanoTime() - beganNanos > PATIENCE_NANOS) {
                throw new IllegalStateException(unread + " records of topic " + name + " did not arrive in time");
            }
        }
        consumer.commitSync();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        transactional.close(Duration.ZERO);
        consumer.close();
    }
}
