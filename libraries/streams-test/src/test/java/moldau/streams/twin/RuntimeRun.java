package moldau.streams.twin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import moldau.client.Consumer;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.twin.RuntimeLibrary.Instance;
import moldau.streams.twin.RuntimePlan.Part;
import moldau.streams.twin.RuntimeStep.Row;

/// Takes one library through the steps of a [RuntimePlan], on topics of its own.
final class RuntimeRun implements AutoCloseable {
    static final int FETCH_BYTES = 16_000;

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long LOOK_MS = 100;
    private static final int GLOBAL_PARTITIONS = 2;

    final RuntimeWitness witness = new RuntimeWitness();
    /// The most that an instance has reported of each of its memory metrics.
    final Map<String, Long> memoryMax = new TreeMap<>();
    int openFilesMax;

    private final RuntimePlan plan;
    private final RuntimeLibrary library;
    private final String id;
    private final String address;
    private final Path home;
    private final ClusterAdmin admin;
    private final Producer producer;
    private final Consumer reader;
    private final Map<Integer, Instance> instances = new HashMap<>();
    private int keptCount;

    /// @param id of the application
    RuntimeRun(RuntimePlan plan, RuntimeLibrary library, String id, String address, Path home) {
        this.plan = plan;
        this.library = library;
        this.id = id;
        this.address = address;
        this.home = home;
        this.admin = ClusterAdmin.open(Map.of("bootstrap.servers", address));
        this.producer = Producer.open(Map.of("bootstrap.servers", address, "linger.ms", "1"));
        this.reader = Consumer.open(Map.of("bootstrap.servers", address, "isolation.level", "read_committed",
                "fetch.max.wait.ms", "20", "auto.offset.reset", "earliest"));
    }

    RuntimeResults run() throws InterruptedException {
        create(RuntimePlan.EVENTS, plan.partitions);
        create("results", 1);
        if (plan.hasTable()) create(RuntimePlan.TABLE, plan.partitions);
        if (plan.parts.contains(Part.GLOBAL_JOIN)) create(RuntimePlan.GLOBAL, GLOBAL_PARTITIONS);
        if (plan.parts.contains(Part.RETENTION)) create(RuntimePlan.EXPIRING, 1);
        for (RuntimeStep step : plan.steps) take(step);
        mustNotHaveFailed();
        RuntimeResults results = new RuntimeResults(plan);
        for (Received each : read(Map.of(partition("results"), 0L))) {
            results.add(text(each.key()), text(each.value()), each.timestampMs());
        }
        return results;
    }

    private void take(RuntimeStep step) throws InterruptedException {
        switch (step) {
            case RuntimeStep.Write write -> send(producer, write.rows());
            case RuntimeStep.Abort abort -> abort(abort.rows());
            case RuntimeStep.AwaitCommits _ -> awaitCommits();
            case RuntimeStep.AwaitGlobalTable await -> awaitGlobalTable(await.version());
            case RuntimeStep.Overtake _ -> overtake();
            case RuntimeStep.Start start ->
                    instances.put(start.instance(), library.start(plan, settings(start.instance()), witness));
            case RuntimeStep.Stop stop -> instances.remove(stop.instance()).close(stop.losesState());
        }
    }

    private Properties settings(int instance) {
        Properties settings = new Properties();
        settings.putAll(plan.settings);
        settings.putAll(Map.of("application.id", id, "bootstrap.servers", address,
                "state.dir", home.resolve("instance-" + instance).toString(), "isolation.level", "read_committed",
                "max.partition.fetch.bytes", "" + FETCH_BYTES, "topic.retention.ms", "-1",
                "transaction.timeout.ms", "120000", "repartition.purge.interval.ms", "500"));
        // Events are years old, and Kafka Streams does not apply topic.retention.ms to the changelogs of windows.
        settings.put("windowstore.changelog.additional.retention.ms", TimeUnit.DAYS.toMillis(100 * 365));
        // These only save time.
        settings.putAll(Map.of("retry.backoff.ms", "50", "fetch.max.wait.ms", "200", "metric.reporters", "",
                "enable.metrics.push", "false"));
        // Results of closed windows are looked for with each record, rather than once a second.
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        settings.put("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        return settings;
    }

    private void create(String topic, int partitions) {
        admin.topics().create(new TopicSpec(topic(topic), partitions, (short) 1, Map.of("retention.ms", "-1")), false);
    }

    private String topic(String name) {
        return id + "." + name;
    }

    private TopicPartition partition(String name) {
        return new TopicPartition(topic(name), 0);
    }

    private void send(Producer by, List<Row> rows) {
        rows.stream().map(each -> by.send(new Event(topic(each.topic()), each.key() == null ? 0 : Event.ANY,
                        each.timestampMs(), bytes(each.key()), bytes(each.value()), List.of())))
                .toList().forEach(CompletableFuture::join);
    }

    private void abort(List<Row> rows) {
        try (Producer aborting = Producer.open(Map.of("bootstrap.servers", address, "transactional.id", id))) {
            aborting.initTransactions();
            send(aborting, rows);
            aborting.abortTransaction();
        }
    }

    private void awaitGlobalTable(String version) throws InterruptedException {
        for (int i = 0; i < GLOBAL_PARTITIONS; i++) {
            String key = "version" + i;
            producer.send(new Event(topic(RuntimePlan.GLOBAL), i, 0, bytes(key), bytes(version), List.of())).join();
            until("the global table has " + version,
                    () -> instances.values().stream().allMatch(each -> version.equals(each.global(key))));
        }
    }

    /// A running application is held at a gate meanwhile. It may have fetched a few of the records that are deleted,
    /// but each of them fills a fetch, so it cannot have them all.
    private void overtake() throws InterruptedException {
        RuntimeWitness.Gate gate = new RuntimeWitness.Gate();
        if (!instances.isEmpty()) {
            awaitCommits();
            witness.gate = gate;
            writeExpiring("gate", "");
            until("the gate is reached", gate.reached()::isDone);
        }
        for (int i = 0; i < 8; i++) writeExpiring("deleted", "x".repeat(FETCH_BYTES));
        long firstKept = writeExpiring("kept", "" + keptCount++);
        writeExpiring("kept", "" + keptCount++);
        admin.offsets().deleteRecords(Map.of(partition(RuntimePlan.EXPIRING), firstKept)).await().all();
        gate.opened().complete(null);
        if (!instances.isEmpty()) awaitCommits();
    }

    private long writeExpiring(String key, String value) {
        return producer.send(new Event(topic(RuntimePlan.EXPIRING), 0, 1, bytes(key), bytes("1:" + value), List.of()))
                .join().offset();
    }

    private void awaitCommits() throws InterruptedException {
        if (plan.parts.contains(Part.RETENTION)) {
            // An application that skips to the end commits nothing until a record comes after that.
            long first = writeExpiring("probe", "");
            until("a probe is committed", () -> {
                writeExpiring("probe", "");
                return next(admin.groupOffsets().committed(id), partition(RuntimePlan.EXPIRING)) > first;
            });
        }
        until("all is committed", this::isAllCommitted);
        openFilesMax = Math.max(openFilesMax, openFiles());
    }

    /// Results are written before their inputs are committed. So nothing is left to do if no record that is there after
    /// the commits were read comes behind them.
    private boolean isAllCommitted() {
        Map<TopicPartition, Committed> committed = admin.groupOffsets().committed(id);
        Map<TopicPartition, Long> from = new HashMap<>();
        for (String topic : topics()) {
            boolean isInput = topic.equals(topic(RuntimePlan.EVENTS)) || topic.equals(topic(RuntimePlan.TABLE));
            if (!isInput && !topic.endsWith("-repartition")) continue;
            for (int i = 0; i < plan.partitions; i++) {
                from.put(new TopicPartition(topic, i), next(committed, new TopicPartition(topic, i)));
            }
        }
        return !committed.isEmpty() && read(from).isEmpty();
    }

    private static long next(Map<TopicPartition, Committed> committed, TopicPartition partition) {
        return committed.containsKey(partition) ? committed.get(partition).offset() : 0;
    }

    private List<String> topics() {
        return admin.topics().list().stream().map(each -> each.name())
                .filter(each -> each.startsWith(id + ".") || each.startsWith(id + "-")).toList();
    }

    /// The committed records from these offsets to where their partitions end now.
    private List<Received> read(Map<TopicPartition, Long> from) {
        Map<TopicPartition, Long> ends = new HashMap<>(admin.offsets().at(from.keySet(), AdminOffsets.LATEST));
        ends.entrySet().removeIf(each -> from.get(each.getKey()) >= each.getValue());
        List<Received> found = new ArrayList<>();
        reader.assign(ends.keySet());
        ends.keySet().forEach(each -> reader.seek(each, from.get(each)));
        long untilNanos = System.nanoTime() + PATIENCE_NANOS;
        while (ends.keySet().stream().anyMatch(each -> reader.position(each) < ends.get(each))) {
            if (System.nanoTime() > untilNanos) throw new AssertionError("A transaction stays open in " + ends);
            found.addAll(reader.poll(Duration.ofMillis(20)));
        }
        reader.assign(List.of());
        return found;
    }

    private void until(String what, BooleanSupplier isSo) throws InterruptedException {
        long untilNanos = System.nanoTime() + PATIENCE_NANOS;
        for (int look = 0; !isSo.getAsBoolean(); look++) {
            mustNotHaveFailed();
            if (System.nanoTime() > untilNanos) {
                throw new AssertionError(id + " waited in vain until " + what + ": "
                        + admin.groupOffsets().committed(id));
            }
            for (Instance each : look % 8 == 2 ? instances.values() : List.<Instance>of()) {
                each.memory().forEach((name, bytes) -> memoryMax.merge(name, bytes, Math::max));
            }
            Thread.sleep(LOOK_MS * Math.min(3, 1 + look / 4));
        }
    }

    private void mustNotHaveFailed() {
        if (witness.failure.isDone()) throw new AssertionError(id + " has failed", witness.failure.join());
    }

    /// In the state directories; 0 if the system does not tell.
    int openFiles() {
        File[] all = new File("/proc/self/fd").listFiles();
        int count = 0;
        for (File each : all == null ? new File[0] : all) {
            try {
                if (Files.readSymbolicLink(each.toPath()).startsWith(home)) count++;
            } catch (IOException _) {
                // It has been closed meanwhile.
            }
        }
        return count;
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    @Override
    public void close() {
        try (admin; producer; reader) {
            witness.gate.opened().complete(null);
            instances.values().forEach(each -> each.close(true));
            topics().forEach(admin.topics()::delete);
        }
    }
}
