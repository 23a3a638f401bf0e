package moldau.cli.server;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// What clients do in a [TrainingCluster]: they write with and without transactions and compression, read in a group,
/// and commit offsets. The topic, the group and the transactional id have the application's name.
final class TrainingApplication {
    /// Each node coordinates one application, because the hashes of these names are consecutive.
    static final List<String> NAMES = List.of("a", "b", "c");
    static final String READY = "ready for the failover";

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

    private TrainingApplication(ClusterAdmin admin, String name, Map<String, String> client, String groupProtocol,
            String codec) {
        this.name = name;
        admin.topics().create(new TopicSpec(name, PARTITIONS, (short) 3, Map.of()), false);
        producer = producer(with(client, Map.of("compression.type", codec)));
        transactional = producer(with(client, Map.of("transactional.id", name)));
        consumer = new KafkaConsumer<>(with(client, Map.of("group.id", name, "group.protocol", groupProtocol,
                "auto.offset.reset", "earliest", "isolation.level", "read_committed")),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of(name));
        transactional.initTransactions();
    }

    /// Runs all applications once, prints [#READY], and runs them again when its input has ended.
    ///
    /// @param args the addresses of the listeners without and with TLS, and the truststore
    public static void main(String[] args) throws IOException {
        var plain = Map.of("bootstrap.servers", args[0]);
        var tls = Map.of("bootstrap.servers", args[1], "security.protocol", "SSL", "ssl.truststore.type", "PEM",
                "ssl.truststore.location", args[2]);
        int exit = Exit.FAILED;
        try (ClusterAdmin admin = ClusterAdmin.open(plain)) {
            var all = List.of(new TrainingApplication(admin, NAMES.get(0), plain, "classic", "lz4"),
                    new TrainingApplication(admin, NAMES.get(1), tls, "classic", "none"),
                    new TrainingApplication(admin, NAMES.get(2), plain, "consumer", "zstd"));
            all.forEach(TrainingApplication::writeAndRead);
            all.forEach(TrainingApplication::write);
            System.out.println(READY);
            System.in.readAllBytes();
            all.forEach(TrainingApplication::writeAndRead);
            exit = Exit.OK;
        } catch (RuntimeException e) {
            System.err.println("error an application of the training failed: " + e);
        }
        System.exit(exit);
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

    /// Sends records without waiting for their acknowledgement.
    private void write() {
        send(producer, RECORDS);
    }

    private void send(KafkaProducer<byte[], byte[]> by, int count) {
        for (int i = 0; i < count; i++) by.send(new ProducerRecord<>(name, i % PARTITIONS, null, VALUE));
        unread += count;
    }

    /// Returns when all that was ever written has been read, and its offsets are committed.
    private void writeAndRead() {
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
}
