package moldau.trials.node;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import moldau.client.admin.Admin;
import moldau.client.admin.AlterConfigOp;
import moldau.client.admin.ConfigEntry;
import moldau.client.admin.NewTopic;
import moldau.client.common.config.ConfigResource;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.common.serialization.ByteArraySerializer;
import moldau.client.consumer.KafkaShareConsumer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;

/// Fills a new topic with jobs that are due at random times, and lets several share groups work them off. Each group
/// has one worker, which checks that no job comes early and counts how often each one comes.
///
/// The arguments are a broker's address, then optionally the numbers of jobs, partitions and groups, the seconds until
/// the first job is due, and the seconds over which the due times are spread. It leaves the topic behind.
///
/// @param load how much of its time a worker spends on the jobs while they become due; 0 if they take no time
public record DelayedJobsBenchmark(String broker, int jobs, int partitions, int groups, long delayMs, long spreadMs,
        double load, int jobBytes, String compression) {
    static final int JOB_BYTES_MIN = Integer.BYTES + Long.BYTES;
    /// A worker gives up when all jobs are due and none has come for so long.
    private static final long PATIENCE_MS = 120_000;

    /// What one group has got.
    ///
    /// @param lateMsMax the longest time from when a job was due until the worker began it
    public record Outcome(int delivered, int early, int repeated, long lateMsMean, long lateMsMax) {}

    public DelayedJobsBenchmark(
            String broker, int jobs, int partitions, int groups, long delayMs, long spreadMs, double load) {
        this(broker, jobs, partitions, groups, delayMs, spreadMs, load, JOB_BYTES_MIN, "none");
    }

    public static void main(String[] words) throws Exception {
        if (words.length != 1 && words.length != 6) {
            throw new IllegalArgumentException("Usage: HOST:PORT [JOBS PARTITIONS GROUPS DELAY-S SPREAD-S]");
        }
        var benchmark = words.length == 1 ? new DelayedJobsBenchmark(words[0], 5_000_000, 120, 5, 120_000, 120_000, 0)
                : new DelayedJobsBenchmark(words[0], Integer.parseInt(words[1]), Integer.parseInt(words[2]),
                        Integer.parseInt(words[3]), 1_000 * Long.parseLong(words[4]),
                        1_000 * Long.parseLong(words[5]), 0);
        List<Outcome> outcomes = benchmark.run();
        outcomes.forEach(System.out::println);
        System.exit(outcomes.stream().allMatch(each -> each.delivered == benchmark.jobs && each.early == 0) ? 0 : 1);
    }

    public List<Outcome> run() throws InterruptedException, ExecutionException {
        String topic = "delayed-" + UUID.randomUUID();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker))) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
            for (int group = 0; group < groups; group++) {
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic + group),
                        List.of(set("share.auto.offset.reset", "earliest"),
                                set("moldau.share.not.before.header", "at")))).all().get();
            }
        }
        long firstDueMs = System.currentTimeMillis() + delayMs;
        produce(topic, firstDueMs);
        try (var threads = Executors.newCachedThreadPool()) {
            var workers = new ArrayList<Future<Outcome>>();
            for (int group = 0; group < groups; group++) {
                String name = topic + group;
                workers.add(threads.submit(() -> work(topic, name, firstDueMs + spreadMs)));
            }
            var outcomes = new ArrayList<Outcome>();
            for (Future<Outcome> each : workers) outcomes.add(each.get());
            return outcomes;
        }
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    /// The value of a job begins with its number and its due time.
    private void produce(String topic, long firstDueMs) throws ExecutionException {
        var random = new SplittableRandom(1);
        var failure = new AtomicReference<Exception>();
        try (var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", broker, "linger.ms", 200,
                "compression.type", compression), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int job = 0; job < jobs; job++) {
                long dueMs = firstDueMs + random.nextLong(spreadMs + 1);
                byte[] value = ByteBuffer.allocate(jobBytes).putInt(job).putLong(dueMs).array();
                var record = new ProducerRecord<byte[], byte[]>(topic, job % partitions, null, value);
                record.headers().add("at", Long.toString(dueMs).getBytes(StandardCharsets.UTF_8));
                producer.send(record, (_, refusal) -> failure.compareAndSet(null, refusal));
            }
        }
        if (failure.get() != null) throw new ExecutionException("A job was not written", failure.get());
    }

    private Outcome work(String topic, String group, long lastDueMs) throws InterruptedException {
        var seen = new BitSet(jobs);
        int delivered = 0;
        int early = 0;
        int repeated = 0;
        long lateMsSum = 0;
        long lateMsMax = 0;
        double jobMs = load * spreadMs / jobs;
        try (var worker = new KafkaShareConsumer<>(
                Map.<String, Object>of("bootstrap.servers", broker, "group.id", group, "max.poll.records", 5_000),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            worker.subscribe(List.of(topic));
            long heardMs = Math.max(lastDueMs, System.currentTimeMillis());
            while (delivered < jobs && System.currentTimeMillis() < heardMs + PATIENCE_MS) {
                var records = worker.poll(Duration.ofMillis(500));
                long nowMs = System.currentTimeMillis();
                double beginsMs = nowMs;
                for (var each : records) {
                    ByteBuffer value = ByteBuffer.wrap(each.value());
                    int job = value.getInt();
                    long dueMs = value.getLong();
                    long lateMs = (long) beginsMs - dueMs;
                    if (nowMs < dueMs) early++;
                    if (seen.get(job)) {
                        repeated++;
                        continue;
                    }
                    seen.set(job);
                    delivered++;
                    lateMsSum += lateMs;
                    lateMsMax = Math.max(lateMsMax, lateMs);
                    heardMs = Math.max(heardMs, nowMs);
                    // The next job of this poll begins when this one is done.
                    beginsMs += jobMs;
                }
                Thread.sleep(Math.max(0, Math.round(beginsMs) - System.currentTimeMillis()));
            }
            worker.commitSync();
        }
        return new Outcome(delivered, early, repeated, lateMsSum / Math.max(1, delivered), lateMsMax);
    }
}
