package moldau.trials.soak;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;

/// A topic of a load, as Apache Kafka's clients see it.
record SoakTopic(String bootstrap, Admin admin, String name, int partitionCount) {
    static final String COMMITTED = "read_committed";
    static final String UNCOMMITTED = "read_uncommitted";
    static final Duration POLL = Duration.ofSeconds(1);

    SoakTopic(SoakCluster cluster, String name, int partitionCount) {
        this(cluster.bootstrap(), cluster.admin(), name, partitionCount);
    }

    /// Creates the topic, and waits for its leaders.
    SoakTopic create(int replicas, Map<String, String> settings) throws InterruptedException {
        var topic = new NewTopic(name, partitionCount, (short) replicas).configs(settings);
        Polling.until("the creation of " + name, () -> {
            try {
                admin.createTopics(List.of(topic)).all().get();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) throw e;
            }
            return true;
        });
        ends();
        return this;
    }

    List<TopicPartition> partitions() {
        return IntStream.range(0, partitionCount).mapToObj(this::partition).toList();
    }

    TopicPartition partition(int index) {
        return new TopicPartition(name, index);
    }

    Map<TopicPartition, Long> ends() throws InterruptedException {
        return offsets(OffsetSpec.latest());
    }

    /// Asks until the leaders of all partitions have answered.
    Map<TopicPartition, Long> offsets(OffsetSpec which) throws InterruptedException {
        var request = new HashMap<TopicPartition, OffsetSpec>();
        for (TopicPartition each : partitions()) request.put(each, which);
        var found = new HashMap<TopicPartition, Long>();
        Polling.until("the offsets of " + name, () -> {
            admin.listOffsets(request).all().get().forEach((partition, it) -> found.put(partition, it.offset()));
            return true;
        });
        return found;
    }

    /// Waits until a consumer group has committed these offsets.
    void awaitCommitted(String group, Map<TopicPartition, Long> ends) throws InterruptedException {
        Polling.until("group " + group + " to commit " + ends, () -> {
            var committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            return ends.entrySet().stream().allMatch(end -> committed.get(end.getKey()) != null
                    && committed.get(end.getKey()).offset() >= end.getValue());
        });
    }

    /// A consumer without a group, at the beginning of all partitions. It throws if an offset is out of range.
    KafkaConsumer<String, String> consumer(String isolation) {
        var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", bootstrap,
                "isolation.level", isolation, "auto.offset.reset", "none"),
                new StringDeserializer(), new StringDeserializer());
        consumer.assign(partitions());
        consumer.seekToBeginning(partitions());
        return consumer;
    }

    /// Reads up to the high watermarks. It fails if a transaction stays open below them.
    Map<TopicPartition, TreeMap<Long, ConsumerRecord<String, String>>> records(String isolation)
            throws InterruptedException {
        Map<TopicPartition, Long> ends = ends();
        var found = new HashMap<TopicPartition, TreeMap<Long, ConsumerRecord<String, String>>>();
        for (TopicPartition each : partitions()) found.put(each, new TreeMap<>());
        try (var consumer = consumer(isolation)) {
            long progressNanos = System.nanoTime();
            while (partitions().stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                for (ConsumerRecord<String, String> each : consumer.poll(POLL)) {
                    found.get(partition(each.partition())).put(each.offset(), each);
                    progressNanos = System.nanoTime();
                }
                if (System.nanoTime() - progressNanos > Polling.PATIENCE.toNanos()) {
                    throw new AssertionError("a consumer with " + isolation + " does not get to " + ends);
                }
            }
        }
        return found;
    }

    /// The values of all records, by partition and offset.
    Map<TopicPartition, TreeMap<Long, String>> values() throws InterruptedException {
        var values = new HashMap<TopicPartition, TreeMap<Long, String>>();
        records(UNCOMMITTED).forEach((partition, records) -> {
            values.put(partition, new TreeMap<>());
            records.forEach((offset, record) -> values.get(partition).put(offset, record.value()));
        });
        return values;
    }

    List<String> valueList(String isolation) throws InterruptedException {
        return records(isolation).values().stream().flatMap(each -> each.values().stream())
                .map(ConsumerRecord::value).toList();
    }
}
