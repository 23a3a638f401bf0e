package moldau.trials.soak;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/// A tiered topic whose segments leave the local disk within seconds, and a consumer of random remote offsets.
final class TierLoad extends SoakLoad {
    private static final int PARTITIONS = 2;

    private final SoakTopic topic;
    private final TopicWriters writers;
    private final KafkaConsumer<String, String> consumer;
    private final Map<TopicPartition, Long> localStarts = new ConcurrentHashMap<>();
    private final AtomicLong remoteReads = new AtomicLong();
    private final Random random;
    private final Routine reading;

    TierLoad(SoakCluster cluster, long seed) throws InterruptedException {
        super("tier", cluster);
        random = new Random(seed);
        topic = new SoakTopic(cluster, "archive", PARTITIONS).create(SoakCluster.NODES,
                Map.of("remote.storage.enable", "true", "segment.ms", "8000", "local.retention.ms", "1000"));
        writers = new TopicWriters(topic, Duration.ofSeconds(1));
        consumer = topic.consumer(SoakTopic.UNCOMMITTED);
        reading = repeat("the consumer of remote records", Duration.ofSeconds(2), this::readRemote);
    }

    private void readRemote() throws InterruptedException {
        topic.offsets(OffsetSpec.earliestLocal()).forEach((partition, start) ->
                localStarts.merge(partition, start, Math::max));
        TopicPartition partition = topic.partition(random.nextInt(PARTITIONS));
        if (localStarts.get(partition) <= 0) return;
        long position = random.nextLong(localStarts.get(partition));
        consumer.assign(List.of(partition));
        consumer.seek(partition, position);
        var some = consumer.poll(Duration.ofSeconds(10));
        for (ConsumerRecord<String, String> each : some) {
            writers.history.read(partition, position++, each.offset(), each.value());
        }
        if (!some.isEmpty()) remoteReads.incrementAndGet();
    }

    /// The local log start offset grows only while uploads and local retention both work.
    @Override
    Map<String, Long> progress() {
        var counters = new HashMap<>(Map.of("acknowledged", writers.acknowledged(), "remote reads", remoteReads.get()));
        for (TopicPartition each : topic.partitions()) {
            counters.put("local start of " + each, localStarts.getOrDefault(each, 0L));
        }
        return counters;
    }

    @Override
    void stopSending() {
        writers.stop();
        reading.stop();
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        writers.finish();
        reading.finish();
        List<String> misses = writers.history.judge(topic.values());
        long remote = localStarts.values().stream().mapToLong(Long::longValue).sum();
        return new SoakOutcome("%s, %d only in remote storage, %d remote reads"
                .formatted(writers.figures(), remote, remoteReads.get()), misses);
    }
}
