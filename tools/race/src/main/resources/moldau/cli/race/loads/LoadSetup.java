import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// A workload's parameters, and a factory for its clients and topics. Parameters with a dot are client settings.
final class LoadSetup {
    static final Duration POLL = Duration.ofMillis(500);
    static final String[] KEYS = IntStream.range(0, 1024).mapToObj(each -> "user-" + each).toArray(String[]::new);

    private final Map<String, String> given;
    private final List<String> topics = new ArrayList<>();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    /// The callback for every send. It records failures, because a round with rejected records would be invalid.
    final Callback checked = (_, why) -> {
        if (why != null) failure.set(why);
    };

    LoadSetup(Map<String, String> given) {
        this.given = given;
    }

    String text(String key) {
        return given.getOrDefault(key, "");
    }

    int number(String key) {
        return Integer.parseInt(given.get(key));
    }

    String value() {
        return "v".repeat(number("bytes"));
    }

    /// @param more keys and values in turn
    Map<String, Object> settings(String... more) {
        var settings = new HashMap<String, Object>(given);
        settings.keySet().removeIf(key -> !key.contains("."));
        for (int i = 0; i < more.length; i += 2) settings.put(more[i], more[i + 1]);
        return settings;
    }

    KafkaProducer<String, String> producer(String... more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String topic, int partitions) {
        // Both clients have to do the same work, and their defaults differ.
        Map<String, Object> settings = settings();
        settings.putIfAbsent("isolation.level", "read_uncommitted");
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(IntStream.range(0, partitions).mapToObj(each -> new TopicPartition(topic, each)).toList());
        return consumer;
    }

    /// A name that no other load has.
    String name(String of) {
        return of + "-" + Long.toString(System.nanoTime(), Character.MAX_RADIX);
    }

    String topic(String of, int partitions) throws ExecutionException, InterruptedException {
        String topic = name(of);
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
        }
        topics.add(topic);
        return topic;
    }

    /// Gives each partition a record and waits for it, so that no round meets a partition that is not ready.
    void begin(KafkaProducer<String, String> producer, String topic, int partitions) throws Exception {
        for (int i = 0; i < partitions; i++) producer.send(new ProducerRecord<>(topic, i, null, "first"), checked);
        flush(producer);
    }

    void flush(KafkaProducer<String, String> producer) throws Exception {
        producer.flush();
        if (failure.get() != null) throw failure.get();
    }

    void deleteTopics() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings())) {
            admin.deleteTopics(topics).all().get();
        }
    }
}
