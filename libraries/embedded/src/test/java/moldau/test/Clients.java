package moldau.test;

import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Apache's clients, as a program's tests would use them.
final class Clients {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private Clients() {}

    /// @param more keys and values in turn
    static Producer<String, String> producer(String address, Object... more) {
        return new KafkaProducer<>(settings(address, more), new StringSerializer(), new StringSerializer());
    }

    static Consumer<String, String> consumer(String address, String topic, Object... more) {
        Map<String, Object> settings = settings(address, more);
        settings.putIfAbsent("group.id", "readers");
        settings.putIfAbsent("auto.offset.reset", "earliest");
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    static Admin admin(String address) {
        return Admin.create(settings(address));
    }

    /// @return the offset it got
    static long send(Producer<String, String> producer, String topic, String value) throws Exception {
        return producer.send(new ProducerRecord<>(topic, value)).get().offset();
    }

    static List<String> take(Consumer<String, String> consumer, int count) throws Exception {
        var values = new ArrayList<String>();
        await(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
            return values.size() >= count;
        });
        return values;
    }

    static void await(Callable<Boolean> isSo) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!isSo.call()) {
            if (System.nanoTime() - deadline > 0) fail("it did not come to pass within " + PATIENCE);
            Thread.sleep(5);
        }
    }

    private static Map<String, Object> settings(String address, Object... more) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", address));
        for (int i = 0; i < more.length; i += 2) settings.put((String) more[i], more[i + 1]);
        return settings;
    }
}
