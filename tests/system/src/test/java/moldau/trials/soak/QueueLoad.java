package moldau.trials.soak;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/// Two workers of a share group. Some jobs are delayed, and some are released at their first delivery.
final class QueueLoad extends OneProducerLoad {
    private static final String GROUP = "workers";
    private static final String DUE_HEADER = "at";
    private static final int PARTITIONS = 3;
    private static final int WORKERS = 2;
    private static final int DELAY_ONE_IN = 3;
    private static final int RELEASE_ONE_IN = 10;
    private static final long DELAY_MAX_MS = 20_000;

    private final SoakTopic topic;
    private final JobHistory history = new JobHistory();
    private final AtomicLongArray confirmed = new AtomicLongArray(PARTITIONS);
    private final List<Routine> workers = new ArrayList<>();
    private int jobs;

    QueueLoad(SoakCluster cluster, long seed) throws InterruptedException {
        super("queue", cluster, seed);
        topic = new SoakTopic(cluster, "jobs", PARTITIONS).create(SoakCluster.NODES, Map.of());
        cluster.configure(new ConfigResource(ConfigResource.Type.GROUP, GROUP), Map.of(
                "share.auto.offset.reset", "earliest", "share.delivery.count.limit", "10",
                "share.record.lock.duration.ms", "15000", "moldau.share.not.before.header", DUE_HEADER,
                "moldau.share.retry.backoff.ms", "500"));
        startSending("the producer of jobs", this::send);
        for (int i = 0; i < WORKERS; i++) {
            var worker = new KafkaShareConsumer<>(Map.<String, Object>of("bootstrap.servers", cluster.bootstrap(),
                    "group.id", GROUP, "share.acknowledgement.mode", "explicit"),
                    new StringDeserializer(), new StringDeserializer());
            worker.subscribe(List.of(topic.name()));
            workers.add(repeat("worker " + i, Duration.ofMillis(500), () -> work(worker)));
        }
    }

    private void send() throws InterruptedException {
        int job = jobs++;
        var record = new ProducerRecord<String, String>(topic.name(), job % PARTITIONS, null, "" + job);
        long dueMs = 0;
        if (random.nextInt(DELAY_ONE_IN) == 0) {
            dueMs = System.currentTimeMillis() + random.nextLong(DELAY_MAX_MS);
            record.headers().add(DUE_HEADER, Long.toString(dueMs).getBytes(StandardCharsets.US_ASCII));
        }
        history.sent(job, dueMs);
        if (producer.send(record).isPresent()) history.acknowledged(job);
    }

    private void work(KafkaShareConsumer<String, String> worker) {
        ConsumerRecords<String, String> some = worker.poll(SoakTopic.POLL);
        if (some.isEmpty()) return;
        var accepted = new ArrayList<ConsumerRecord<String, String>>();
        for (ConsumerRecord<String, String> each : some) {
            int job = Integer.parseInt(each.value());
            history.delivered(job, System.currentTimeMillis());
            boolean releases = job % RELEASE_ONE_IN == 0 && each.deliveryCount().equals(Optional.of((short) 1));
            worker.acknowledge(each, releases ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
            if (!releases) accepted.add(each);
        }
        var stored = new HashMap<Integer, Boolean>();
        worker.commitSync().forEach((partition, failure) -> stored.put(partition.partition(), failure.isEmpty()));
        for (ConsumerRecord<String, String> each : accepted) {
            boolean isConfirmed = stored.getOrDefault(each.partition(), false);
            history.accepted(Integer.parseInt(each.value()), isConfirmed);
            if (isConfirmed) confirmed.incrementAndGet(each.partition());
        }
    }

    @Override
    Map<String, Long> progress() {
        var counters = new HashMap<>(Map.of("acknowledged", producer.acknowledged()));
        for (int i = 0; i < PARTITIONS; i++) counters.put("accepted from " + topic.partition(i), confirmed.get(i));
        return counters;
    }

    @Override
    SoakOutcome verifySent() throws InterruptedException {
        Polling.until("the share group to have no lag", () -> {
            requireAlive();
            var offsets = cluster.admin().listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                    .partitionsToOffsetInfo(GROUP).get();
            return topic.partitions().stream().allMatch(each -> offsets.get(each).lag().equals(Optional.of(0L)));
        });
        for (Routine each : workers) each.finish();
        List<Integer> log = topic.valueList(SoakTopic.UNCOMMITTED).stream().map(Integer::valueOf).toList();
        return new SoakOutcome(producer.figures() + ", " + history.figures(), history.judge(log));
    }
}
