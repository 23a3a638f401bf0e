package moldau.trials.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// What a program of a shop does with Apache Kafka's producer and consumer, and all that it sees of it. Its twin
/// has other imports and has to see the same.
public final class Orders implements BiFunction<String, String, List<String>> {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<String> seen = new ArrayList<>();
    private String address;
    private String topic;

    /// Puts records with a key that begins with `vip` into the last partition.
    public static final class VipsLast implements Partitioner {
        @Override
        public void configure(Map<String, ?> configs) {
        }

        @Override
        public int partition(
                String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
            int count = cluster.partitionsForTopic(topic).size();
            return key.toString().startsWith("vip") ? count - 1 : 0;
        }

        @Override
        public void close() {
        }
    }

    /// Marks each record, and counts those that were written.
    public static final class Marking implements ProducerInterceptor<String, Integer> {
        static final AtomicInteger WRITTEN = new AtomicInteger();

        @Override
        public void configure(Map<String, ?> configs) {
        }

        @Override
        public ProducerRecord<String, Integer> onSend(ProducerRecord<String, Integer> record) {
            record.headers().add("mark", new byte[] {7});
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {
            if (exception == null) WRITTEN.incrementAndGet();
        }

        @Override
        public void close() {
        }
    }

    /// @param address of a broker
    /// @param topic that is there, with three partitions and nothing in them
    @Override
    public List<String> apply(String address, String topic) {
        this.address = address;
        this.topic = topic;
        try {
            write();
            writePartitioned();
            readAssigned();
            readAsMember();
            readByPattern();
            readAsTheBrokerSharesOut();
            misuse();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return seen;
    }

    private void say(Object... parts) {
        var line = new StringBuilder();
        for (Object each : parts) line.append(line.isEmpty() ? "" : " ").append(each);
        seen.add(line.toString().replace(topic, "TOPIC"));
    }

    private Properties producing() {
        var settings = new Properties();
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class.getName());
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, IntegerSerializer.class);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 20);
        return settings;
    }

    private void write() throws InterruptedException, ExecutionException {
        var told = new TreeMap<String, String>();
        try (var producer = new KafkaProducer<String, Integer>(producing())) {
            say("partitions", producer.partitionsFor(topic).size());
            var first = new ProducerRecord<>(topic, 0, 1_000L, "apples", 3);
            first.headers().add("shop", "north".getBytes()).add("empty", null);
            Future<RecordMetadata> future = producer.send(first);
            RecordMetadata metadata = future.get();
            say("sent", metadata, metadata.offset(), metadata.timestamp(), metadata.serializedKeySize(),
                    metadata.serializedValueSize(), future.isDone());
            for (int i = 0; i < 20; i++) {
                String key = "key-" + i;
                producer.send(new ProducerRecord<>(topic, key, i), (where, why) -> {
                    synchronized (told) {
                        told.put(key, where.partition() + " " + why);
                    }
                });
            }
            producer.send(new ProducerRecord<>(topic, 0, 2_000L, "apples", (Integer) null));
            producer.flush();
            synchronized (told) {
                told.forEach((key, what) -> say(key, what));
            }
        }
    }

    private void writePartitioned() {
        Map<String, Object> settings = new HashMap<>();
        producing().forEach((name, value) -> settings.put((String) name, value));
        settings.put(ProducerConfig.PARTITIONER_CLASS_CONFIG, VipsLast.class);
        settings.put(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, List.of(Marking.class.getName()));
        settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new IntegerSerializer())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>(topic, (i % 2 == 0 ? "vip" : "guest") + i, i));
            }
        }
        say("intercepted", Marking.WRITTEN.get());
    }

    private Properties consuming(String group) {
        var settings = new Properties();
        settings.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, IntegerDeserializer.class.getName());
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        if (group != null) settings.put(ConsumerConfig.GROUP_ID_CONFIG, topic + group);
        return settings;
    }

    private static String text(ConsumerRecord<?, ?> record) {
        var headers = new ArrayList<String>();
        for (Header each : record.headers()) {
            headers.add(each.key() + "=" + (each.value() == null ? null : new String(each.value())));
        }
        return record.partition() + "@" + record.offset() + " " + record.key() + "=" + record.value() + " " + headers
                + " " + record.timestampType() + " " + record.serializedKeySize() + " " + record.serializedValueSize();
    }

    private <K, V> List<ConsumerRecord<K, V>> read(Consumer<K, V> consumer, int count) {
        var records = new ArrayList<ConsumerRecord<K, V>>();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (records.size() < count && System.nanoTime() < deadline) {
            ConsumerRecords<K, V> some = consumer.poll(Duration.ofMillis(200));
            for (TopicPartition each : some.partitions()) records.addAll(some.records(each));
        }
        return records;
    }

    private void readAssigned() {
        try (var consumer = new KafkaConsumer<String, Integer>(consuming(null))) {
            var all = new ArrayList<TopicPartition>();
            consumer.partitionsFor(topic).forEach(each -> all.add(new TopicPartition(each.topic(), each.partition())));
            consumer.assign(all);
            var lines = new TreeSet<String>();
            for (var each : read(consumer, 32)) lines.add(text(each));
            lines.forEach(this::say);
            all.sort((one, two) -> Integer.compare(one.partition(), two.partition()));
            TopicPartition first = all.getFirst();
            say("begins", new TreeMap<>(byNumber(consumer.beginningOffsets(all))));
            say("ends", new TreeMap<>(byNumber(consumer.endOffsets(all))));
            say("position", consumer.position(first), consumer.currentLag(first).getAsLong());
            var late = consumer.offsetsForTimes(Map.of(first, 1_500L, all.get(1), Long.MAX_VALUE));
            say("later than", late.get(first).offset(), late.get(all.get(1)));
            consumer.pause(List.of(all.get(1), all.get(2)));
            consumer.seek(first, 0);
            say("paused", consumer.paused().size(), text(read(consumer, 1).getFirst()));
            consumer.seekToBeginning(all);
            consumer.resume(all);
            say("again", read(consumer, 32).size());
            consumer.wakeup();
            try {
                consumer.poll(PATIENCE);
            } catch (WakeupException e) {
                say("woken", consumer.assignment().size());
            }
        }
    }

    private static Map<Integer, Long> byNumber(Map<TopicPartition, Long> offsets) {
        var byNumber = new HashMap<Integer, Long>();
        offsets.forEach((partition, offset) -> byNumber.put(partition.partition(), offset));
        return byNumber;
    }

    private void readAsMember() {
        var told = new ArrayList<String>();
        var listener = new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                told.add("revoked " + partitions.size());
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                told.add("assigned " + partitions.size());
            }
        };
        var partition = new TopicPartition(topic, 0);
        try (var consumer = new KafkaConsumer<String, Integer>(consuming("-members"))) {
            consumer.subscribe(Set.of(topic), listener);
            say("member reads", read(consumer, 32).size(), consumer.subscription());
            consumer.commitSync();
            say("committed", consumer.committed(Set.of(partition)).get(partition).offset());
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(2, "half way")));
            OffsetAndMetadata now = consumer.committed(Set.of(partition)).get(partition);
            say("committed", now.offset(), now.metadata());
            var isTold = new boolean[1];
            consumer.commitAsync((offsets, why) -> {
                told.add("later " + offsets.size() + " " + why);
                isTold[0] = true;
            });
            while (!isTold[0]) consumer.poll(Duration.ofMillis(10));
        }
        told.forEach(this::say);
        try (var consumer = new KafkaConsumer<String, Integer>(consuming("-members"))) {
            consumer.subscribe(Set.of(topic));
            consumer.poll(Duration.ofSeconds(1));
            say("nothing is left", consumer.committed(Set.of(partition)).get(partition).offset());
        }
    }

    private void readByPattern() {
        try (var consumer = new KafkaConsumer<String, Integer>(consuming("-pattern"))) {
            consumer.subscribe(Pattern.compile(topic + ".*"));
            say("by pattern", read(consumer, 32).size(), consumer.subscription());
        }
    }

    private void readAsTheBrokerSharesOut() {
        var settings = consuming("-new");
        settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "consumer");
        try (var consumer = new KafkaConsumer<String, Integer>(settings)) {
            consumer.subscribe(List.of(topic));
            say("as the broker shares out", read(consumer, 32).size(), consumer.assignment().size(),
                    consumer.groupMetadata().generationId() > 0);
            consumer.commitSync();
            var partition = new TopicPartition(topic, 0);
            say("committed", consumer.committed(Set.of(partition)).get(partition).offset());
        }
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, topic + "-expression");
        try (var consumer = new KafkaConsumer<String, Integer>(settings)) {
            consumer.subscribe(new SubscriptionPattern(topic + ".*"));
            say("by an expression of the broker's", read(consumer, 32).size());
        }
        settings.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 10_000);
        attempt(() -> new KafkaConsumer<String, Integer>(settings));
    }

    private void misuse() {
        var settings = consuming("-misuse");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
                "org.apache.kafka.common.serialization.LongDeserializer");
        try (var consumer = new KafkaConsumer<String, Long>(settings)) {
            attempt(() -> consumer.poll(Duration.ZERO));
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            try {
                consumer.poll(PATIENCE);
            } catch (NoOffsetForPartitionException e) {
                say("no offset for", e.partitions());
            }
            consumer.seek(partition, 0);
            try {
                consumer.poll(PATIENCE);
            } catch (RecordDeserializationException e) {
                say("cannot read", e.topicPartition(), e.offset(), e.origin(), e.valueBuffer().remaining());
            }
            attempt(() -> consumer.subscribe(List.of(topic)));
        }
        try (var producer = new KafkaProducer<Object, Object>(producing())) {
            try {
                producer.send(new ProducerRecord<>(topic, "key", "no number"));
            } catch (SerializationException e) {
                say("cannot write");
            }
        }
        settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
        var closed = new KafkaConsumer<String, Long>(settings);
        try (closed) {
            attempt(() -> closed.subscribe(List.of(topic)));
        }
        attempt(() -> closed.poll(Duration.ZERO));
        attempt(() -> new KafkaProducer<>(new Properties()));
        attempt(() -> new ProducerRecord<>(topic, -1, "a", "b"));
    }

    private void attempt(Runnable step) {
        try {
            step.run();
            say("went well");
        } catch (RuntimeException e) {
            say(e.getClass().getSimpleName());
        }
    }
}
