package moldau.streams.engine.task;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.KeyValue;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsMetrics;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.store.CheckpointFiles;
import moldau.streams.engine.store.CommittedReads;
import moldau.streams.engine.store.CorruptStoreException;
import moldau.streams.engine.store.HeldOffsets;
import moldau.streams.engine.store.InstanceMemory;
import moldau.streams.engine.store.ManagedStore;
import moldau.streams.engine.store.RestoresRecords;
import moldau.streams.engine.store.SegmentRestore;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.engine.store.StoreContext;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.engine.store.StorePosition;
import moldau.streams.engine.store.StoreRecovery;
import moldau.streams.engine.store.Trees;
import moldau.streams.engine.store.ValueLayout;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.BatchingStateRestoreCallback;
import moldau.streams.processor.CommitCallback;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.StateRestoreCallback;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.api.RecordMetadata;
import moldau.streams.state.StoreBuilder;

/// Manages a task's stores, and serves as their context.
final class TaskStores implements StoreContext {
    /// Kafka's internal setting that adds positions to changelog records, so that restored and standby stores know
    /// theirs.
    private static final String LOGS_POSITIONS = "__iq.consistency.offset.vector.enabled__";
    private static final long WAITING_BYTES_MIN = 4 << 20;

    private final StreamTask task;
    private volatile SubTopology sub;
    private final TaskEnvironment around;
    private final File directory;
    private final boolean logsPositions;
    private final long waitingBytesMax;
    private final Map<String, StorePosition> positions = new HashMap<>();
    private final Map<String, StateStore> stores = new LinkedHashMap<>();
    private final Map<String, Restoring> restoring = new HashMap<>();
    private final Map<TopicPartition, Long> logged = new HashMap<>();
    /// The files of the built-in persistent stores, by store name.
    private final Map<String, StoreFiles> files = new LinkedHashMap<>();
    /// Of the window and session stores while the task is active, by store name.
    private final Map<String, ChangelogExpiry> expiries = new HashMap<>();
    private final DistrustedStores distrusted;
    /// The offsets from Kafka Streams' checkpoint files. Set only while the stores are being opened.
    private Map<TopicPartition, Long> checkpointed;
    /// The name of the store that is being opened.
    private String opening;
    /// The default serdes are created when they are first needed, because one that nothing uses may lack its settings.
    private Serde<?> keySerde;
    private Serde<?> valueSerde;

    private record Restoring(ValueLayout layout, StateRestoreCallback restore, CommitCallback commit) {}

    TaskStores(StreamTask task, SubTopology sub, TaskEnvironment around) {
        this.task = task;
        this.sub = sub;
        this.around = around;
        this.logsPositions = Boolean.parseBoolean(String.valueOf(around.config().originals().get(LOGS_POSITIONS)));
        StreamsConfig config = around.config();
        this.waitingBytesMax =
                Math.clamp(InstanceMemory.uncommittedBytesMax(config), WAITING_BYTES_MIN, Long.MAX_VALUE / 2) * 2;
        this.directory = new File(
                around.directory(), sub.id() == TopologyPlan.GLOBALS ? "global" : task.id().toString());
        this.distrusted = new DistrustedStores(directory.toPath());
    }

    void open() {
        checkpointed = CheckpointFiles.read(directory);
        for (StoreBuilder<?> builder : sub.stores().values()) {
            StateStore store = builder.build();
            stores.put(store.name(), store);
            task.meters.addStore(store.name(), builder instanceof StoreBuild<?> own ? own.metricsScope() : null);
            opening = store.name();
            store.init(this, store);
        }
        if (checkpointed != null) CheckpointFiles.delete(directory);
        checkpointed = null;
    }

    @Override
    public StoreRecovery recovery() {
        String store = opening;
        Set<TopicPartition> changelogs = restoredFrom(store);
        return new StoreRecovery(!changelogs.isEmpty(), checkpointed(changelogs),
                (its, found) -> distrusted.corrupt(store, its, found));
    }

    /// The partitions from which a store is restored.
    private Set<TopicPartition> restoredFrom(String store) {
        if (sub.id() == TopologyPlan.GLOBALS) {
            Set<String> topics = sub.sourceTopicsOf(store);
            return task.inputs().stream().filter(each -> topics.contains(each.topic())).collect(Collectors.toSet());
        }
        SubTopology.ChangelogTopic changelog = sub.changelogs().get(store);
        return changelog == null ? Set.of() : Set.of(new TopicPartition(changelog.name(), task.id().partition()));
    }

    /// Returns a store's offsets from Kafka Streams' checkpoint files, or null if those do not vouch for the store.
    private Map<TopicPartition, Long> checkpointed(Set<TopicPartition> changelogs) {
        if (changelogs.isEmpty()) {
            // Kafka Streams writes no checkpoint for a task in which no store on disk has a changelog.
            return checkpointed != null || !hasLoggedStoreOnDisk() ? Map.of() : null;
        }
        Map<TopicPartition, Long> its = new HashMap<>(checkpointed == null ? Map.of() : checkpointed);
        its.keySet().retainAll(changelogs);
        return its.isEmpty() ? null : its;
    }

    /// Whether any store with a changelog has files. It checks the directory, because not all stores are built yet.
    private boolean hasLoggedStoreOnDisk() {
        return sub.changelogs().keySet().stream().anyMatch(
                each -> new File(directory, each).exists() || new File(directory, "rocksdb/" + each).exists());
    }

    CorruptStoreException corruption() {
        return distrusted.corruption();
    }

    /// Updates the sub-topology with the topics that its source patterns currently match.
    void updateSources(SubTopology current) {
        sub = current;
    }

    /// Marks a store's files for deletion when the task closes.
    void distrust(String name) {
        // The files of a custom store are unknown, so the whole task directory is deleted.
        Path unknown = stores.get(name).persistent() ? directory.toPath() : null;
        distrusted.add(name, files.containsKey(name) ? files.get(name).directory() : unknown);
    }

    boolean areAllTrusted() {
        return distrusted.isEmpty();
    }

    @Override
    public void keeps(StoreFiles its) {
        files.put(opening, its);
    }

    /// The limit is twice the size that triggers a commit, because a thread can commit only between records.
    @Override
    public long waitingBytesMax() {
        return waitingBytesMax;
    }

    Map<String, StoreFiles> files() {
        return Collections.unmodifiableMap(files);
    }

    long uncommittedBytes() {
        long bytes = 0;
        for (StoreFiles each : files.values()) bytes += each.uncommittedBytes();
        return bytes;
    }

    /// Whether the files contain only committed writes. False with a custom persistent store, for which that is
    /// unknown.
    boolean haveOnlyCommitted() {
        return files.values().stream().allMatch(StoreFiles::hasOnlyCommitted) && stores.values().stream()
                .allMatch(each -> !each.persistent() || each.managesOffsets() && files.containsKey(each.name()));
    }

    /// Writes the stores' buffered changes, with their last known changelog offsets.
    void persist() {
        files.forEach((name, its) -> {
            // The application may have closed a store itself, and a closed store cannot be committed.
            if (stores.get(name).isOpen()) its.commit(offsets(name));
        });
    }

    /// Drops the uncommitted writes of stores with a changelog, from which the valid ones are restored.
    void discard() {
        files.forEach((name, its) -> {
            if (sub.changelogs().containsKey(name)) its.discard();
        });
    }

    /// Returns a store's changelog offset, or an empty map if it has no changelog or the offset is unknown.
    private Map<TopicPartition, Long> offsets(String store) {
        SubTopology.ChangelogTopic changelog = sub.changelogs().get(store);
        if (changelog == null) return Map.of();
        TopicPartition partition = new TopicPartition(changelog.name(), task.id().partition());
        Long offset = logged.get(partition);
        // Fall back to the saved offset, because a new segment must get the same offset as the existing ones.
        if (offset == null && files.containsKey(store)) offset = stores.get(store).committedOffset(partition);
        return offset == null ? Map.of() : Map.of(partition, offset);
    }

    StateStore get(String name) {
        return stores.get(name);
    }

    Map<String, StateStore> all() {
        return Collections.unmodifiableMap(stores);
    }

    /// Flushes all caches until none is dirty, because flushing one store can write to another store's cache.
    void release() {
        boolean released;
        do {
            released = false;
            for (StateStore store : stores.values()) {
                if (store instanceof ManagedStore holding) released |= holding.release();
            }
        } while (released);
    }

    /// Clears all caches without flushing them.
    void forget() {
        for (StateStore store : stores.values()) {
            if (store instanceof ManagedStore holding) holding.forget();
        }
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback) {
        register(store, stateRestoreCallback, null);
    }

    @Override
    public void register(StateStore store, StateRestoreCallback stateRestoreCallback,
            CommitCallback commitCallback) {
        Restoring before = restoring.put(store.name(),
                new Restoring(ValueLayout.of(store), stateRestoreCallback, commitCallback));
        if (before != null) {
            throw new IllegalArgumentException(
                    "Store " + store.name() + " was registered twice. Its init() must register it once.");
        }
    }

    /// Applies changelog records to a store.
    void restore(String name, List<ConsumerRecord<byte[], byte[]>> records) {
        StorePosition position = positions.get(name);
        task.meters.restored(records.size());
        task.meters.store(name).time("restore", () -> {
            if (position == null) apply(name, records);
            else position.moveTo(takePosition(records), () -> apply(name, records));
            if (!records.isEmpty()) restoredUpTo(name, records.getLast());
        });
    }

    /// Whether [#expect] can speed up the restoration of this store.
    boolean skipsExpired(String name) {
        return segmentRestore(name) != null
                || sub.stores().get(name) instanceof StoreBuild<?> own && own.isSearchableByTime();
    }

    /// Passes an empty store a key from its changelog's tail, and returns the timestamp before which records have
    /// expired.
    long expect(String name, byte[] key) {
        if (segmentRestore(name) instanceof SegmentRestore segments) segments.expect(key);
        return sub.stores().get(name) instanceof StoreBuild<?> own ? own.expiredBefore(key) : 0;
    }

    private SegmentRestore segmentRestore(String name) {
        return restoring.get(name) instanceof Restoring(_, SegmentRestore segments, _) ? segments : null;
    }

    private StorePosition takePosition(List<ConsumerRecord<byte[], byte[]>> records) {
        StorePosition reached = new StorePosition();
        for (ConsumerRecord<byte[], byte[]> each : records) {
            // A global table is restored from its input, so each record is its own position.
            if (task.isGlobal()) reached.note(each.topic(), each.partition(), each.offset());
            else reached.restore(each.headers());
        }
        return reached;
    }

    private void apply(String name, List<ConsumerRecord<byte[], byte[]>> records) {
        Restoring store = restoring.get(name);
        assert records.isEmpty() || records.getFirst().offset() <= records.getLast().offset()
                : "the changelog of " + name + " comes out of order";
        if (store.restore instanceof RestoresRecords whole) {
            for (ConsumerRecord<byte[], byte[]> raw : records) {
                whole.restore(raw.key(), raw.value(), raw.timestamp(), raw.headers());
            }
        } else if (store.restore instanceof BatchingStateRestoreCallback batching) {
            List<KeyValue<byte[], byte[]>> all = new ArrayList<>(records.size());
            for (ConsumerRecord<byte[], byte[]> raw : records) {
                all.add(new KeyValue<>(raw.key(), stored(store, raw)));
            }
            batching.restoreAll(all);
        } else {
            for (ConsumerRecord<byte[], byte[]> raw : records) {
                store.restore.restore(raw.key(), stored(store, raw));
            }
        }
    }

    private void restoredUpTo(String name, ConsumerRecord<byte[], byte[]> last) {
        logged.put(new TopicPartition(last.topic(), last.partition()), last.offset());
        if (files.containsKey(name)) files.get(name).restored(offsets(name));
    }

    private static byte[] stored(Restoring store, ConsumerRecord<byte[], byte[]> raw) {
        return store.layout.stored(raw.value(), raw.timestamp(), raw.headers());
    }

    /// Returns each logged store's changelog partition and last applied offset.
    List<StreamTask.ChangelogState> changelogs() {
        List<StreamTask.ChangelogState> all = new ArrayList<>();
        sub.changelogs().forEach((name, changelog) -> {
            TopicPartition partition = new TopicPartition(changelog.name(), task.id().partition());
            Long offset = distrusted.has(name) ? null : lastOffset(stores.get(name), partition);
            all.add(new StreamTask.ChangelogState(
                    name, partition, changelog.isSource(), offset == null ? -1 : offset));
        });
        return all;
    }

    private Long lastOffset(StateStore store, TopicPartition changelog) {
        Long offset = logged.get(changelog);
        return offset == null && store.managesOffsets() ? store.committedOffset(changelog) : offset;
    }

    void logged(Map<TopicPartition, Long> offsets) {
        logged.putAll(offsets);
    }

    /// Begins to follow what expires in the changelogs. The stores must be restored, and the offsets resumed.
    void followExpiries() {
        for (StreamTask.ChangelogState each : changelogs()) {
            Changelog kind = sub.changelogs().get(each.store()).kind();
            if (!kind.expires() || each.isSource()) continue;
            // After a reset of the offsets, the stream time says nothing about the records that are there.
            long writtenMs = task.now.streamTimeMs < 0 && each.lastOffset() >= 0
                    ? task.now.wallClockMs : task.now.streamTimeMs;
            expiries.put(each.store(), new ChangelogExpiry(each.store(), kind, task.notes, writtenMs));
        }
    }

    void forgetExpiries() {
        expiries.clear();
    }

    Map<TopicPartition, ChangelogExpiry.Expired> expired() {
        if (expiries.isEmpty()) return Map.of();
        Map<TopicPartition, ChangelogExpiry.Expired> all = new HashMap<>();
        expiries.forEach((store, expiry) -> offsets(store).forEach((changelog, last) -> {
            if (expiry.committed(last + 1) instanceof ChangelogExpiry.Expired its) all.put(changelog, its);
        }));
        return all;
    }

    /// Makes stores durable up to the changelog offsets known.
    void commit() {
        for (StateStore store : stores.values()) {
            if (!store.isOpen()) continue;
            Restoring registered = restoring.get(store.name());
            if (registered != null && registered.commit != null) {
                try {
                    registered.commit.onCommit();
                } catch (IOException failed) {
                    throw new ProcessorStateException(
                            "Store " + store.name() + " could not get ready for a commit.", failed);
                }
            }
            Map<TopicPartition, Long> known = offsets(store.name());
            task.meters.store(store.name()).time("flush", () -> store.commit(known));
        }
        persist();
    }

    /// @param clean whether all that the stores have is committed
    void close(boolean clean) {
        Cleanup cleanup = new Cleanup();
        for (StateStore store : stores.values()) {
            cleanup.run(!clean && store instanceof ManagedStore managed ? managed::abandon : store::close);
        }
        cleanup.run(distrusted::delete);
        cleanup.rethrow();
    }

    /// Deletes what the stores have on disk.
    void wipe() {
        try {
            Trees.deleteAtOnce(directory.toPath());
        } catch (IOException failed) {
            throw new ProcessorStateException(directory + " could not be deleted: " + failed, failed);
        }
    }

    @Override
    public void log(
            String store, byte[] key, byte[] value, long timestampMs, Headers headers) {
        SubTopology.ChangelogTopic changelog = sub.changelogs().get(store);
        if (changelog == null || changelog.isSource()) return;
        StorePosition position = logsPositions ? positions.get(store) : null;
        if (position != null) advance(position);
        assert key != null : "a change of " + store + " without a key cannot be compacted";
        if (expiries.get(store) instanceof ChangelogExpiry expiry) expiry.logged(key, timestampMs);
        task.changes.log(
                changelog.name(), key, value, timestampMs, position == null ? headers : position.stamp(headers));
    }

    @Override
    public String changelog(String store) {
        SubTopology.ChangelogTopic changelog = sub.changelogs().get(store);
        return changelog != null
                ? changelog.name() : applicationId() + "-" + store + "-changelog";
    }

    @Override
    public Cache cache() {
        return around.cache();
    }

    @Override
    public boolean isOnTaskThread() {
        return task.now.worker == Thread.currentThread() && !CommittedReads.areRequested();
    }

    @Override
    public RecordContext origin() {
        return task.now.origin();
    }

    @Override
    public void origin(RecordContext origin) {
        task.now.set(RecordOrigin.of(origin));
    }

    @Override
    public long timestamp() {
        return task.now.timestamp;
    }

    @Override
    public Headers headers() {
        return task.now.headers;
    }

    @Override
    public void headers(Headers headers) {
        task.now.forwarded(task.now.timestamp, headers);
    }

    @Override
    public void advance(StorePosition progress) {
        progress.note(task.now.topic, task.now.partition, task.now.offset);
    }

    @Override
    public boolean isBoundBy(String store, String topic, int partition) {
        return task.isGlobal()
                ? sub.sourceTopicsOf(store).contains(topic) : StoreContext.super.isBoundBy(store, topic, partition);
    }

    @Override
    public boolean hasPending(String store, boolean skipsCache, TopicPartition input, long offset) {
        return task.pending.hasAnyUpTo(store, skipsCache, input, offset);
    }

    @Override
    public HeldOffsets heldOffsets(String store) {
        return task.pending.cache(store);
    }

    @Override
    public void forwardsThroughCache(String store) {
        if (task.initializing != null) task.pending.forwardsThroughCache(sub, task.initializing, store);
    }

    @Override
    public void lostChange(StreamsException why) {
        task.fail(why);
    }

    @Override
    public void expired(String store) {
        task.dropped(Drop.LATE);
    }

    @Override
    public String applicationId() {
        return around.config().getString(StreamsConfig.APPLICATION_ID_CONFIG);
    }

    @Override
    public TaskId taskId() {
        return task.id();
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return task.now.topic == null && task.now.worker == null ? Optional.empty() : Optional.of(task.now.origin());
    }

    @Override
    public Serde<?> keySerde() {
        if (keySerde == null && around.config().getClass(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG) != null) {
            keySerde = around.config().defaultKeySerde();
        }
        return keySerde;
    }

    @Override
    public Serde<?> valueSerde() {
        if (valueSerde == null && around.config().getClass(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG) != null) {
            valueSerde = around.config().defaultValueSerde();
        }
        return valueSerde;
    }

    TimestampExtractor extractor() {
        return around.config().defaultTimestampExtractor();
    }

    /// Creates the directory on first use, so that tasks without persistent stores leave nothing on disk.
    @Override
    public File stateDir() {
        if (!directory.isDirectory() && !directory.mkdirs()) {
            throw new ProcessorStateException("The state directory " + directory
                    + " cannot be created. Check state.dir and its permissions.");
        }
        return directory;
    }

    @Override
    public StreamsMetrics metrics() {
        return around.metrics();
    }

    @Override
    public StoreMeters meters(String store) {
        return task.meters.store(store);
    }

    @Override
    public void restoresPosition(String store, StorePosition position) {
        if (logsPositions || task.isGlobal()) positions.put(store, position);
    }

    @Override
    public Map<String, Object> appConfigs() {
        return around.config().appConfigs();
    }

    @Override
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return around.config().originalsWithPrefix(prefix);
    }
}
