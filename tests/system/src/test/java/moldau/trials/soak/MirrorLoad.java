package moldau.trials.soak;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import moldau.trials.torture.GroupHistory;
import moldau.trials.torture.GroupReaders;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/// A fourth node has a topic with producers and a consumer group. The three nodes mirror both, and a consumer follows
/// the copy.
final class MirrorLoad extends SoakLoad {
    private static final String MIRROR = "soak";
    private static final String TOPIC = "mirrored";
    private static final String GROUP = "at-source";
    private static final int PARTITIONS = 2;

    private final SoakTopic original;
    private final SoakTopic copy;
    private final TopicWriters writers;
    private final GroupReaders group;
    private final AtomicLongArray positions = new AtomicLongArray(PARTITIONS);
    private final Routine following;
    private volatile long copiedCommits;

    MirrorLoad(SoakCluster cluster) throws Exception {
        super("mirror", cluster);
        String source = cluster.startSource();
        original = new SoakTopic(source, Admin.create(Map.of("bootstrap.servers", source)), TOPIC, PARTITIONS)
                .create(1, Map.of());
        writers = new TopicWriters(original, Duration.ofSeconds(1));
        group = new GroupReaders(source, TOPIC, Map.of("group.id", GROUP), writers.history, new GroupHistory());
        group.join();
        cluster.run("moldau", "mirror", "create", MIRROR, "--from", source, "--topics", TOPIC);
        copy = new SoakTopic(cluster, TOPIC, PARTITIONS);
        copy.ends();
        KafkaConsumer<String, String> follower = copy.consumer(SoakTopic.COMMITTED);
        following = repeat("the consumer of the copy", SoakTopic.POLL, () -> follow(follower));
        repeat("the watcher of copied offsets", Duration.ofSeconds(2), this::watchCommits);
    }

    private void follow(KafkaConsumer<String, String> follower) {
        for (ConsumerRecord<String, String> each : follower.poll(SoakTopic.POLL)) {
            long position = positions.getAndSet(each.partition(), each.offset() + 1);
            writers.history.read(copy.partition(each.partition()), position, each.offset(), each.value());
        }
    }

    private void watchCommits() throws InterruptedException {
        Polling.until("the offsets of group " + GROUP, () -> {
            copiedCommits = cluster.admin().listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get()
                    .values().stream().mapToLong(each -> each.offset()).sum();
            return true;
        });
    }

    @Override
    Map<String, Long> progress() {
        var counters = new HashMap<>(Map.of("copied group offsets", copiedCommits));
        for (int i = 0; i < PARTITIONS; i++) counters.put("read from " + copy.partition(i), positions.get(i));
        return counters;
    }

    @Override
    void stopSending() {
        writers.stop();
    }

    @Override
    SoakOutcome verify() throws Exception {
        writers.finish();
        Map<TopicPartition, Long> ends = original.ends();
        Polling.until("the mirror to copy " + ends, () -> copy.ends().equals(ends));
        copy.awaitCommitted(GROUP, ends);
        group.close();
        following.finish();
        cluster.run("moldau", "mirror", "status", MIRROR);
        cluster.run("moldau", "mirror", "verify", MIRROR);
        return new SoakOutcome(writers.figures() + " at the source; the copy verifies, and has the group's offsets",
                writers.history.judge(copy.values()));
    }
}
