package moldau.trials.nodes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.client.admin.AlterConfigOp;
import moldau.client.admin.ConfigEntry;
import moldau.client.admin.ListShareGroupOffsetsSpec;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.AcknowledgeType;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.ConsumerRecords;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.Await;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import static org.junit.jupiter.api.Assertions.assertEquals;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.common.config.ConfigResource;

/// A queue on three brokers, of which two are killed in turn, and workers that die, reject and let go: each job is
/// done, and each poisoned one is in the dead-letter topic.
///
/// `-Dmoldau.jobs=100000` is the full size; `-Dmoldau.third=APACHE` makes the broker that stays one of Apache's.
@Tag("long")
@Timeout(600)
class QueueOverKillsTest {
    private static final int JOBS = Integer.getInteger("moldau.jobs", 6_000);
    private static final int WORKERS = 10;
    private static final int POISON_EVERY = 97;

    private final Set<Integer> done = ConcurrentHashMap.newKeySet();
    private volatile boolean isOver;

    @Test
    void everyJobIsDoneOrDead(@TempDir Path dir) throws Exception {
        var settings = Map.of("share.coordinator.state.topic.num.partitions", "3", "offsets.topic.num.partitions", "3",
                "share.coordinator.state.topic.replication.factor", "3", "offsets.topic.replication.factor", "3",
                "group.share.min.record.lock.duration.ms", "1000", "group.share.record.lock.duration.ms", "3000",
                "group.share.delivery.count.limit", "10", "group.share.min.heartbeat.interval.ms", "500",
                "group.share.heartbeat.interval.ms", "500");
        Make third = Make.valueOf(System.getProperty("moldau.third", "MOLDAU"));
        try (var cluster = new ThreeBrokers(dir, settings, Make.MOLDAU, Make.MOLDAU, Make.MOLDAU, third).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            prepare(cluster, admin);
            var workers = new ArrayList<Future<?>>();
            try {
                for (int i = 0; i < WORKERS; i++) {
                    var random = new SplittableRandom(i);
                    workers.add(threads.submit(() -> work(cluster.bootstrap(), random)));
                }
                for (int round = 0; round < 3; round++) {
                    produce(cluster, round * JOBS / 3, (round + 1) * JOBS / 3);
                    if (round == 2) break;
                    while (done.size() < round * JOBS / 3 + JOBS / 10) pause(workers);
                    cluster.broker(round + 1).kill();
                    cluster.broker(round + 1).start();
                    cluster.await("jobs", partition -> partition.isr().size() == 3);
                }
                while (!isWorkedOff(admin)) pause(workers);
            } finally {
                isOver = true;
            }
            for (Future<?> each : workers) each.get();

            Set<String> open = IntStream.range(0, JOBS).filter(job -> !done.contains(job)).mapToObj(Integer::toString)
                    .collect(Collectors.toSet());
            assertEquals(Math.ceilDiv(JOBS, POISON_EVERY), open.size(), "only poisoned jobs are not done");
            if (third == Make.MOLDAU) assertEquals(Set.of(), cluster.missing("audit", "dlq.jobs", open, 60));
        }
    }

    private static void prepare(ThreeBrokers cluster, Admin admin) throws Exception {
        cluster.create("jobs", 3);
        admin.createTopics(List.of(new NewTopic("dlq.jobs", 2, (short) 3)
                .configs(Map.of("errors.deadletterqueue.group.enable", "true")))).all().get();
        var changes = Stream.of("moldau.share.retry.backoff.ms=0", "errors.deadletterqueue.topic.name=dlq.jobs",
                        "errors.deadletterqueue.copy.record.enable=true")
                .map(text -> text.split("="))
                .map(pair -> new AlterConfigOp(new ConfigEntry(pair[0], pair[1]), AlterConfigOp.OpType.SET)).toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                changes)).all().get();
    }

    private static void produce(ThreeBrokers cluster, int from, int to) throws Exception {
        var sent = new ArrayList<Future<?>>();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int job = from; job < to; job++) sent.add(producer.send(new ProducerRecord<>("jobs", job % 3, null,
                    "" + job)));
        }
        for (Future<?> each : sent) each.get();
    }

    /// One worker after the other: each ends with records in its hands.
    private void work(String bootstrap, SplittableRandom random) {
        while (!isOver) {
            try (var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", bootstrap, "group.id", "workers",
                    "share.acknowledgement.mode", "explicit", "share.acquire.mode", "record_limit", "max.poll.records",
                            50),
                    new StringDeserializer(), new StringDeserializer())) {
                worker.subscribe(List.of("jobs"));
                while (!isOver) {
                    ConsumerRecords<String, String> jobs = worker.poll(Duration.ofMillis(200));
                    if (!jobs.isEmpty() && random.nextInt(30) == 0) break;
                    for (ConsumerRecord<String, String> each : jobs) worker.acknowledge(each, run(each, random));
                }
            }
        }
    }

    private AcknowledgeType run(ConsumerRecord<String, String> record, SplittableRandom random) {
        int job = Integer.parseInt(record.value());
        if (job % POISON_EVERY == 0) return job % 2 == 0 ? AcknowledgeType.REJECT : AcknowledgeType.RELEASE;
        if (random.nextInt(20) == 0) return AcknowledgeType.RELEASE;
        done.add(job);
        return AcknowledgeType.ACCEPT;
    }

    private static boolean isWorkedOff(Admin admin) throws Exception {
        var offsets = admin.listShareGroupOffsets(Map.of("workers", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("workers").get().values();
        return offsets.size() == 3 && offsets.stream().allMatch(it -> it != null && it.lag().equals(Optional.of(0L)));
    }

    private static void pause(List<Future<?>> workers) throws Exception {
        for (Future<?> each : workers) if (each.isDone()) each.get();
        Await.pause();
    }
}
