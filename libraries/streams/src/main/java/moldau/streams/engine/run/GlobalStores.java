package moldau.streams.engine.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.errors.InterruptException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.header.Headers;
import moldau.client.engine.admin.AdminOffsets;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.engine.task.TaskEnvironment;
import moldau.streams.engine.task.TaskOutput;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The global stores and their thread. It restores them to the end of their topics before any task starts, and then
/// keeps them up to date.
final class GlobalStores implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(GlobalStores.class);
    private static final Duration POLL = Duration.ofMillis(100);

    /// How often custom stores checkpoint their offsets, from which a restart resumes.
    private static final long CHECKPOINT_MS = 10_000;
    /// In a global store, Kafka Streams saves the next offset to read, whereas we save the last applied offset. To mark
    /// ours, we save it a second time under the topic's name with this prefix, which is illegal in real topic names.
    private static final String OURS = "moldau:";

    private final Application application;
    private final TopologyPlan plan;
    private final Consumer<Throwable> failed;
    private final CompletableFuture<Void> filled = new CompletableFuture<>();
    /// The name of the store that each partition fills.
    private final Map<TopicPartition, String> inputs = new TreeMap<>();
    /// The names of the stores that are `GlobalKTable`s.
    private final Set<String> tables = new HashSet<>();
    /// The last offset of each partition that its store has.
    private final Map<TopicPartition, Long> applied = new HashMap<>();
    private final OutdatedGlobals outdated;
    private volatile Thread thread;
    private volatile Map<String, StateStore> stores = Map.of();
    private volatile boolean isEnding;
    private volatile TaskConsumer consumer;
    private StreamTask task;
    private ChangelogEpochs epochs;
    private StoreAge age;
    private boolean isRestored;
    /// Whether the stores have records that their topics have lost.
    private boolean areAheadOfLogs;
    /// How long the stores' directory had been unused at startup; 0 once that age has been checked.
    private long unusedMs;

    /// @param failed called if the thread fails after the initial restoration
    GlobalStores(Application application, TopologyPlan plan, Consumer<Throwable> failed) {
        this.application = application;
        this.plan = plan;
        this.failed = failed;
        this.outdated = new OutdatedGlobals(application, inputs, tables);
    }

    /// Starts the global thread, and waits until the stores reach the current end offsets or the instance shuts down.
    ///
    /// @throws StreamsException if they cannot be filled
    void fill(String threadName) {
        if (plan.globalTables().isEmpty()) return;
        thread = Thread.ofPlatform().name(threadName).start(application.helpers().guarded(this));
        try {
            filled.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof StreamsException own) throw own;
            throw new StreamsException("The global stores could not be restored: " + failure.getCause().getMessage(),
                    failure.getCause());
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /// Returns the global stores by name. The map is empty until they are restored.
    Map<String, StateStore> stores() {
        return stores;
    }

    /// Returns the metrics of the global consumer.
    Map<MetricName, ? extends Metric> clientMetrics() {
        return consumer == null ? Map.of() : consumer.metrics();
    }

    boolean isOwnThread() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void run() {
        Throwable failure = null;
        try (TaskConsumer reader = application.clients().globalConsumer(application.clientId()); outdated) {
            consumer = reader;
            findInputs();
            if (!isEnding) restore(reader);
            if (!isEnding) follow(reader);
        } catch (Throwable why) {
            failure = why;
        }
        try {
            close(failure == null);
        } finally {
            report(failure);
        }
    }

    /// @param failure null if the thread ended normally
    private void report(Throwable failure) {
        boolean isCancelled = isEnding && !filled.isDone() && ClientErrors.isCausedBy(failure, TimeoutException.class);
        if (failure == null || isCancelled) filled.complete(null);
        else if (filled.isDone()) failed.accept(ClientErrors.forProgram(failure));
        else HelperThreads.whenMemoryAllows(() -> filled.completeExceptionally(failure));
    }

    private <T> T callWithRetries(String what, Supplier<T> call) {
        return Outage.ofTasks(application).await(what + " of the global stores' topics", () -> isEnding, call);
    }

    private void findInputs() {
        Map<String, Integer> counts = callWithRetries("the partitions", application.topics()::partitions);
        for (TopologyPlan.GlobalTable each : plan.globalTables()) {
            String store = each.parts().store().name();
            Integer count = counts.get(each.topic());
            if (count == null) {
                throw new MissingSourceTopicException("The topic " + each.topic() + " of the global store " + store
                        + " does not exist. Create it and start the application again.");
            }
            if (each.parts().isTable()) tables.add(store);
            for (int i = 0; i < count; i++) inputs.put(new TopicPartition(each.topic(), i), store);
        }
    }

    /// Opens the stores. A corrupt store is deleted and reopened empty.
    private void open() {
        Rebuilds rebuilds = new Rebuilds();
        while (true) {
            try {
                openOnce();
                return;
            } catch (ProcessorStateException failure) {
                if (task.corruption() == null) throw failure;
                task.close(false);
                rebuilds.note(task.id(), task.corruption(), application.world().clock().nowMs());
            }
        }
    }

    private void openOnce() {
        task = new StreamTask(new TaskId(TopologyPlan.GLOBALS, TopologyPlan.GLOBALS), plan.globals(), inputs.keySet(),
                new TaskEnvironment(application.config(), NoOutput.OUTPUT, new Cache(0),
                        application.directory().path().toFile(), Map.of(), application.metrics()));
        task.open();
        applied.clear();
        inputs.forEach((input, name) -> {
            StateStore store = task.stateStores().get(name);
            Long noted = store.managesOffsets() ? store.committedOffset(input) : null;
            if (noted == null) return;
            // If the offset may be the next one to read, treat it so: applying a record twice is safer than skipping
            // it.
            boolean isLast = !task.files().containsKey(name) || noted.equals(store.committedOffset(ours(input)));
            if (isLast || noted > 0) applied.put(input, isLast ? noted : noted - 1);
        });
    }

    private static TopicPartition ours(TopicPartition input) {
        return new TopicPartition(OURS + input.topic(), input.partition());
    }

    /// Returns why the stores must be rebuilt, or null if they can resume from their offsets.
    private String objection(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends,
            Map<String, String> ids, Map<TopicPartition, Integer> currentEpochs) {
        if (ChangelogIds.differ(application.directory().global(), ids)) return "a topic was deleted and created again";
        if (outdated.areMarked()) return "they may have missed tombstones";
        TombstoneRetention retention = new TombstoneRetention(application, inputs.keySet());
        for (TopicPartition input : applied.keySet()) {
            long next = applied.get(input) + 1;
            if (next < starts.get(input) || next > ends.get(input)) return input + " has no offset " + next;
            var mark = new LeaderEpochs.Mark(applied.get(input), epochs.of(input));
            if (new LeaderEpochs(application.admin()).hasLost(input, mark, currentEpochs.get(input))) {
                return input + " was truncated";
            }
            if (next < ends.get(input) && retention.mayHaveLost(input.topic(), unusedMs)) {
                return "they are older than delete.retention.ms of " + input.topic();
            }
        }
        return null;
    }

    /// Restores the stores from their saved offsets to the current end offsets.
    private void restore(TaskConsumer reader) {
        Path directory = application.directory().global();
        long nowMs = application.world().clock().wallMs();
        OpenedStores opened = new OpenedStores(directory, plan.globals(), application.id());
        age = opened.check(nowMs);
        unusedMs = age.uncheckedMs(nowMs);
        open();
        Map<TopicPartition, Long> starts =
                callWithRetries("the start offsets",
                        () -> application.admin().offsets().at(inputs.keySet(), AdminOffsets.EARLIEST));
        Map<TopicPartition, Long> ends = callWithRetries("the end offsets", () -> reader.endOffsets(inputs.keySet()));
        Map<String, String> ids = callWithRetries("the ids", () -> ChangelogIds.now(application.admin(),
                inputs.keySet().stream().map(TopicPartition::topic).distinct().toList()));
        epochs = new ChangelogEpochs(directory);
        var currentEpochs =
                callWithRetries("the epochs", () -> new LeaderEpochs(application.admin()).current(inputs.keySet()));
        String objection = callWithRetries("the settings", () -> objection(starts, ends, ids, currentEpochs));
        if (objection != null) {
            LOG.warn("The global stores are restored from the beginning of their topics: {}", objection);
            task.closeAndWipe();
            outdated.mark(false);
            open();
        }
        unusedMs = 0;
        opened.note(task.files().keySet());
        if (!task.files().isEmpty()) ChangelogIds.note(directory, ids);
        epochs.note(currentEpochs);
        task.activate(application.hooks().wallMs().getAsLong());
        reader.assign(inputs.keySet());
        StateRestoreListener listener = application.hooks().restoreListener();
        Map<TopicPartition, Long> counts = new TreeMap<>();
        inputs.forEach((input, store) -> {
            long next = applied.containsKey(input) ? applied.get(input) + 1 : starts.get(input);
            if (applied.containsKey(input)) reader.seek(input, epochs.position(input, next));
            else reader.seek(input, next);
            boolean isEmpty = !applied.containsKey(input);
            boolean isBehind = !isEmpty && next < ends.get(input);
            outdated.watch(input, new ReaderAge(next, isBehind ? age.currentMs(nowMs) : nowMs, isEmpty));
            counts.put(input, 0L);
            listener.onRestoreStart(input, store, next, ends.get(input));
        });
        while (!isEnding && !counts.isEmpty()) {
            for (PolledRecords each : read(reader)) {
                TopicPartition input = each.partition();
                if (counts.computeIfPresent(input, (_, count) -> count + each.records().size()) == null) continue;
                // For global stores, Kafka Streams reports the next offset to read.
                listener.onBatchRestored(input, inputs.get(input), reader.position(input), each.records().size());
            }
            for (TopicPartition each : List.copyOf(counts.keySet())) {
                if (!callWithRetries("the end offsets", () -> hasReached(reader, each, ends.get(each)))) continue;
                listener.onRestoreEnd(each, inputs.get(each), counts.remove(each));
            }
        }
        if (counts.isEmpty()) age.caughtUp();
    }

    /// Whether restoration has reached the end. A topic that was truncated since `end` was fetched may never reach that
    /// offset, so its current end offset counts too.
    private static boolean hasReached(TaskConsumer reader, TopicPartition input, long end) {
        long position = reader.position(input);
        return position >= end || reader.lag(input) == 0 && position >= reader.endOffsets(List.of(input)).get(input);
    }

    private void follow(TaskConsumer reader) {
        isRestored = true;
        // A table whose restore has outlasted tombstones is repaired before anybody reads it.
        while (!isEnding && outdated.isSweeping()) {
            read(reader);
            outdated.sweep(reader, task.stateStores(), this::checkpoint);
        }
        stores = Map.copyOf(task.stateStores());
        filled.complete(null);
        long checkpointAtMs = 0;
        while (!isEnding) {
            read(reader);
            if (outdated.isSweeping()) outdated.sweep(reader, stores, this::checkpoint);
            // Tasks are reading the stores, so a corrupt one cannot be replaced now. It is deleted as it is closed.
            if (task.corruption() != null) throw task.corruption();
            long nowMs = application.world().clock().nowMs();
            if (nowMs < checkpointAtMs || !task.hasProgressed()) continue;
            checkpointAtMs = nowMs + CHECKPOINT_MS;
            checkpoint();
        }
    }

    private List<PolledRecords> read(TaskConsumer reader) {
        List<PolledRecords> came = reader.poll(outdated.isSweeping() && isRestored ? Duration.ZERO : POLL);
        application.metrics().tick(application.world().clock().nowMs());
        long nowMs = application.hooks().wallMs().getAsLong();
        for (PolledRecords each : came) {
            if (each.records().getFirst().offset() <= applied.getOrDefault(each.partition(), -1L)) {
                // Tasks are reading the stores, so they cannot be wiped until the instance closes.
                LOG.warn("{} has lost records that the global store {} contains. The global stores will be rebuilt"
                        + " when the instance is closed and started again", each.partition(),
                        inputs.get(each.partition()));
                areAheadOfLogs = true;
            }
            // After a truncation the old epoch stays, so that the stores are rebuilt even if the process is killed.
            if (!areAheadOfLogs) epochs.advance(each.partition(), each.records().getLast());
            apply(each, nowMs);
            applied.put(each.partition(), each.records().getLast().offset());
        }
        outdated.read(reader, came, age);
        if (!came.isEmpty()) task.files().forEach(this::commit);
        return came;
    }

    /// Applies polled records. As in Kafka Streams, a global table is restored without deserializing, because its topic
    /// may begin with records in an old format that later records have overwritten.
    private void apply(PolledRecords came, long nowMs) {
        String store = inputs.get(came.partition());
        if (!filled.isDone() && tables.contains(store)) {
            task.restore(store, came.records().stream().filter(each -> each.key() != null).toList());
        } else {
            task.add(came.partition(), came.records());
            while (task.buffered(came.partition()) > 0) task.process(nowMs);
        }
    }

    private void commit(String store, StoreFiles files) {
        Map<TopicPartition, Long> offsets = applied(store);
        applied(store).forEach((input, last) -> offsets.put(ours(input), last));
        files.commit(offsets);
    }

    private Map<TopicPartition, Long> applied(String store) {
        Map<TopicPartition, Long> its = new HashMap<>(applied);
        its.keySet().removeIf(input -> !inputs.get(input).equals(store));
        return its;
    }

    private void checkpoint() {
        task.prepareCommit();
        task.committed();
        task.files().forEach(this::commit);
        task.stateStores().forEach((name, store) -> store.commit(applied(name)));
    }

    private void close(boolean isClean) {
        if (task == null) return;
        try {
            Cleanup cleanup = new Cleanup();
            if (isClean) cleanup.run(this::checkpoint);
            cleanup.run(areAheadOfLogs ? task::closeAndWipe : () -> task.close(isClean));
            StateDirectory.used(application.directory().global(), unusedMs);
            cleanup.rethrow();
        } catch (Throwable failure) {
            LOG.error("The global stores could not be closed", failure);
        }
    }

    /// Ends the thread and waits for it.
    void end() {
        isEnding = true;
        if (thread == null || isOwnThread()) return;
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    /// An output that rejects all writes, because the processors of global stores must not produce records.
    private enum NoOutput implements TaskOutput {
        OUTPUT;

        @Override
        public void send(String topic, int partition, byte[] key, byte[] value, long timestampMs,
                Headers headers) {
            throw new StreamsException("A processor of a global store cannot write to topic " + topic);
        }

        @Override
        public int partitions(String topic) {
            throw new StreamsException("A processor of a global store cannot write to topic " + topic);
        }
    }
}
