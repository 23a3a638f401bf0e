package moldau.swap.trials;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.parallel.ParallelConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// Works on one partition by key, with Apache's names for all. It prints what was handled and what was committed.
final class ParallelProgram {
    private static final String TOPIC = "orders";
    private static final String GROUP = "shipping";
    private static final List<String> KEYS = List.of("ann", "bob", "eva");
    private static final List<String> VALUES = List.of("1", "2", "3");

    private ParallelProgram() {}

    static void main(String[] arguments) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", arguments[0], "group.id", GROUP, "auto.offset.reset", "earliest");
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                for (String key : KEYS) {
                    for (String value : VALUES) producer.send(new ProducerRecord<>(TOPIC, key, value));
                }
            }
            System.out.println("handled " + handle(settings));
            System.out.println("committed " + admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata()
                    .get().get(new TopicPartition(TOPIC, 0)).offset());
        }
    }

    private static Map<String, String> handle(Map<String, Object> settings) throws InterruptedException {
        var handled = new ConcurrentSkipListMap<String, String>();
        var allKeysInHand = new CountDownLatch(KEYS.size());
        var allHandled = new CountDownLatch(KEYS.size() * VALUES.size());
        try (var _ = ParallelConsumer.builder(settings, new StringDeserializer(), new StringDeserializer())
                .topics(TOPIC).start(record -> {
                    // Who takes one record at a time never gets past this.
                    allKeysInHand.countDown();
                    allKeysInHand.await();
                    handled.merge(record.key(), record.value(), String::concat);
                    allHandled.countDown();
                })) {
            allHandled.await();
        }
        return handled;
    }
}
