package moldau.streams.twin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Time;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.CloseOptions;
import moldau.streams.CloseOptions.GroupMembershipOperation;
import moldau.streams.KafkaStreams;
import moldau.streams.Topology;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.wire.batch.Header;

/// Runs the program of a seed with our library on a node: three instances that come, go and come back while records
/// arrive. The topics `a`, `b`, `t`, `u`, `g` and `out-N` are its own for that time.
final class ClusterRun implements AutoCloseable {
    static final List<String> INPUTS = List.of("a", "b", "t", "u");
    private static final int INSTANCES = 3;
    private static final int ROUNDS = 4;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(120);

    private final String address;
    private final ClusterAdmin admin;
    private final Producer producer;
    private final Path home;
    private final Random random;
    private final Properties settings;
    private final Function<Properties, Topology> program;
    private final TaskHistory history;
    private final KafkaStreams[] instances = new KafkaStreams[INSTANCES];
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private long nowMs;
    private int recordCount;

    /// @param settings those that Apache's library is given, too
    ClusterRun(String address, Path home, Random random, Properties settings, Function<Properties, Topology> program,
            boolean mayCrash) {
        this.address = address;
        this.admin = ClusterAdmin.open(Map.of("bootstrap.servers", address));
        this.producer = Producer.open(Map.of("bootstrap.servers", address, "linger.ms", "0"));
        this.home = home;
        this.random = random;
        this.settings = new Properties();
        this.settings.putAll(settings);
        this.program = program;
        boolean isExactlyOnce = random.nextInt(4) == 0;
        this.history = new TaskHistory(isExactlyOnce, mayCrash ? 1 + random.nextInt(60) : 0);
        this.settings.putAll(Map.of("bootstrap.servers", address, "commit.interval.ms", "20", "poll.ms", "20",
                "heartbeat.interval.ms", "25", "retry.backoff.ms", "10", "fetch.max.wait.ms", "20"));
        this.settings.putAll(Map.of(
                "topic.retention.ms", "-1", "topic.cleanup.policy", "delete", "repartition.purge.interval.ms",
                        "3600000",
                "num.standby.replicas", "" + random.nextInt(2),
                "processing.guarantee", isExactlyOnce ? "exactly_once_v2" : "at_least_once"));
        this.settings.putAll(Map.of("transaction.timeout.ms", "120000", "metric.reporters", ""));
    }

    TaskHistory history() {
        return history;
    }

    /// What has ended a thread; null if nothing has.
    Throwable failure() {
        return failure.getNow(null);
    }

    /// Returns when all records have been processed and committed, or the program has failed, and all have ended.
    void run(int outputs) throws InterruptedException {
        int partitions = 1 + random.nextInt(3);
        for (String each : INPUTS) create(each, partitions);
        create("g", 2);
        for (int i = 0; i < outputs; i++) create("out-" + i, 1 + random.nextInt(2));
        // When a change of a global table arrives is not in the history of tasks, so all come first.
        for (int i = 0; i < 4; i++) write("g");
        for (int i = 0; i < INSTANCES; i++) start(i);
        for (int round = 1; round <= ROUNDS && !failure.isDone(); round++) {
            for (int i = 5 + random.nextInt(12); i > 0; i--) write(INPUTS.get(random.nextInt(INPUTS.size())));
            // Some changes meet records that are under way, and some meet none.
            if (round == 1 || round == ROUNDS || random.nextBoolean()) awaitCommits();
            if (round < ROUNDS) change();
        }
        stopAll();
    }

    private void create(String topic, int partitions) {
        admin.topics().create(new TopicSpec(topic, partitions, (short) 1, Map.of("retention.ms", "-1")), false);
    }

    private void write(String topic) {
        int number = recordCount++;
        String key = random.nextInt(25) == 0 ? null : letter();
        String value = random.nextInt(7) == 0 ? null : letter() + number;
        nowMs += random.nextInt(random.nextInt(10) == 0 ? 100 : 8);
        long timestampMs = Math.max(0, nowMs - (random.nextInt(3) == 0 ? random.nextInt(40) : 0));
        producer.send(new Event(topic, key == null ? 0 : Event.ANY, timestampMs, bytes(key), bytes(value),
                List.of(Header.of("n", bytes("" + number))))).join();
    }

    private String letter() {
        return String.valueOf((char) ('A' + random.nextInt(4)));
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private void start(int number) {
        Properties its = new Properties();
        its.putAll(settings);
        its.put("state.dir", home.resolve("instance-" + number).toString());
        Topology topology = program.apply(its);
        history.watch(topology);
        KafkaStreams instance = new KafkaStreams(topology, its, new StoppedClock());
        instance.setUncaughtExceptionHandler(thrown -> {
            if (thrown instanceof TaskHistory.Crash) return StreamThreadExceptionResponse.REPLACE_THREAD;
            failure.complete(thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        instances[number] = instance;
        instance.start();
    }

    /// One instance comes back, restarts or stays away, with or without what it has on disk.
    private void change() {
        int number = random.nextInt(INSTANCES);
        if (instances[number] != null) {
            stop(number, random.nextBoolean());
            boolean isLast = Arrays.stream(instances).allMatch(Objects::isNull);
            if (random.nextInt(3) == 0 && !isLast) return;
        }
        start(number);
    }

    private void stop(int number, boolean losesState) {
        boolean hasEnded = instances[number].close(CloseOptions.timeout(Duration.ofNanos(PATIENCE_NANOS))
                .withGroupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
        if (!hasEnded) throw new AssertionError("instance " + number + " does not end");
        if (losesState) instances[number].cleanUp();
        instances[number] = null;
    }

    /// Results are written before their inputs are committed. So nothing is left to do if all that is there after
    /// the commits were read is covered by them.
    private void awaitCommits() throws InterruptedException {
        long untilNanos = System.nanoTime() + PATIENCE_NANOS;
        while (!failure.isDone()) {
            Map<TopicPartition, Committed> committed = admin.groupOffsets().committed(applicationId());
            List<TopicPartition> inputs = partitions();
            inputs.removeIf(each -> !INPUTS.contains(each.topic())
                    && (!each.topic().startsWith(applicationId()) || each.topic().endsWith("-changelog")));
            Map<TopicPartition, Long> open = new TreeMap<>(admin.offsets().at(inputs, AdminOffsets.LATEST));
            open.entrySet().removeIf(each -> each.getValue()
                    == (committed.containsKey(each.getKey()) ? committed.get(each.getKey()).offset() : 0));
            if (open.isEmpty()) return;
            if (System.nanoTime() > untilNanos) throw new AssertionError("not committed: " + open + ", " + committed);
            Thread.sleep(15);
        }
    }

    private String applicationId() {
        return settings.getProperty("application.id");
    }

    private List<TopicPartition> partitions() {
        List<TopicPartition> all = new ArrayList<>();
        for (var topic : admin.topics().list()) {
            if (topic.isInternal()) continue;
            for (int i = 0; i < topic.partitions().size(); i++) all.add(new TopicPartition(topic.name(), i));
        }
        return all;
    }

    /// What is committed in all topics, by partition and offset.
    Map<String, List<SortedMap<Long, TopicRecord>>> read() {
        Map<String, List<SortedMap<Long, TopicRecord>>> topics = new TreeMap<>();
        List<TopicPartition> all = partitions();
        for (TopicPartition each : all) {
            topics.computeIfAbsent(each.topic(), _ -> new ArrayList<>()).add(new TreeMap<>());
        }
        try (Consumer consumer = Consumer.open(Map.of("bootstrap.servers", address,
                "isolation.level", "read_committed", "fetch.max.wait.ms", "10"))) {
            Map<TopicPartition, Long> ends = admin.offsets().at(all, AdminOffsets.LATEST);
            consumer.assign(all);
            for (TopicPartition each : all) consumer.seek(each, 0);
            long untilNanos = System.nanoTime() + PATIENCE_NANOS;
            while (all.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                if (System.nanoTime() > untilNanos) throw new AssertionError("a transaction stays open");
                for (Received each : consumer.poll(Duration.ofMillis(10))) {
                    topics.get(each.topic()).get(each.partition()).put(each.offset(), record(each));
                }
            }
        }
        return topics;
    }

    private static TopicRecord record(Received received) {
        List<String> headers = new ArrayList<>();
        for (Header each : received.headers()) {
            byte[] value = new byte[each.value().remaining()];
            each.value().duplicate().get(value);
            headers.add(each.key() + "=" + TopicRecord.hex(value));
        }
        return new TopicRecord(received.topic(), received.partition(), TopicRecord.hex(received.key()),
                TopicRecord.hex(received.value()), received.timestampMs(), headers);
    }

    /// Deletes a topic while an instance reads it.
    ///
    /// @return what ends a thread then
    Throwable deleteSource() throws Exception {
        start(0);
        long untilNanos = System.nanoTime() + PATIENCE_NANOS;
        while (instances[0].state() == KafkaStreams.State.REBALANCING && System.nanoTime() < untilNanos) {
            Thread.sleep(15);
        }
        admin.topics().delete(INPUTS.get(random.nextInt(INPUTS.size())));
        return failure.get(PATIENCE_NANOS, TimeUnit.NANOSECONDS);
    }

    private void stopAll() {
        for (KafkaStreams each : instances) {
            if (each == null) continue;
            each.close(CloseOptions.timeout(Duration.ZERO)
                    .withGroupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
        }
        for (int i = 0; i < INSTANCES; i++) if (instances[i] != null) stop(i, true);
    }

    @Override
    public void close() {
        try (admin; producer) {
            stopAll();
            for (var topic : admin.topics().list()) if (!topic.isInternal()) admin.topics().delete(topic.name());
        }
    }

    /// No punctuator of the wall clock is ever due by it.
    private static final class StoppedClock implements Time {
        @Override
        public long milliseconds() {
            return 0;
        }

        @Override
        public long nanoseconds() {
            return 0;
        }

        @Override
        public void sleep(long ms) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) {
            throw new UnsupportedOperationException();
        }
    }
}
