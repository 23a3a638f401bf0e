package moldau.streams.engine.task;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.metrics.TaskMeters;
import moldau.streams.engine.store.CorruptStoreException;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.engine.store.StoreRewrite;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a sub-topology for one partition number. Records are queued with [#add], processed one at a time in timestamp
/// order, and written to a [TaskOutput].
///
/// A task is passive. One thread opens its stores, restores them, activates it, and then calls [#process] and
/// [#punctuate] with the current time. A task that is not activated serves as a standby.
public final class StreamTask {
    private static final Logger LOG = LoggerFactory.getLogger(StreamTask.class);

    private final TaskId id;
    private SubTopology sub;
    private final TaskEnvironment around;
    private final Set<TopicPartition> inputs;
    private final long idleMsMax;
    final TaskOutput output;
    final CurrentRecord now = new CurrentRecord();
    final PendingRecords pending = new PendingRecords();
    /// The name of the processor whose `init` is running; null if there is none.
    String initializing;
    final TaskMeters meters;
    final Map<String, Long> notes = new HashMap<>();
    /// By the keys of their notes.
    final Map<String, OperatorTime> times = new HashMap<>();
    final Punctuations punctuations = new Punctuations(this);
    final TaskStores stores;
    final HeldChanges changes;
    final ExceptionHandlers failures;
    private final DropSummary drops;
    private final Map<TopicPartition, PartitionInput> byPartition = new HashMap<>();
    private PartitionInput[] inlets = {};
    /// The non-empty input queues, ordered by the timestamp of their head record.
    private final PriorityQueue<PartitionInput> ready =
            new PriorityQueue<>(Comparator.comparingLong(PartitionInput::headTimestamp));
    private TaskNodes assembly;
    private List<TaskStep> steps = List.of();
    private Map<TopicPartition, OffsetAndMetadata> resumed = Map.of();
    private boolean commitWanted;
    private boolean progressed;
    private StreamsException failure;

    /// A store's changelog partition, and the offset up to which the store contains it.
    ///
    /// @param isSource the changelog is an input of this task, too
    /// @param lastOffset the last one applied; -1 if unknown: then all of it must be read
    public record ChangelogState(
            String store, TopicPartition changelog, boolean isSource, long lastOffset) {}

    /// @param inputs the partitions it reads
    public StreamTask(TaskId id, SubTopology sub, Set<TopicPartition> inputs, TaskEnvironment around) {
        this.id = id;
        this.sub = sub;
        this.inputs = new LinkedHashSet<>(inputs);
        this.around = around;
        this.output = around.output();
        // The global task never idles, because its topics need no timestamp synchronization with each other.
        this.idleMsMax = isGlobal() ? StreamsConfig.MAX_TASK_IDLE_MS_DISABLED
                : around.config().getLong(StreamsSettings.MAX_TASK_IDLE_MS.key());
        this.meters = new TaskMeters(around.metrics(), id);
        this.drops = new DropSummary(id);
        this.stores = new TaskStores(this, sub, around);
        this.changes = new HeldChanges(output, id.partition(), stores.waitingBytesMax());
        this.failures = new ExceptionHandlers(this, around.config());
    }

    public TaskId id() {
        return id;
    }

    public Set<TopicPartition> inputs() {
        return Collections.unmodifiableSet(inputs);
    }

    public TaskMeters meters() {
        return meters;
    }

    /// Whether this is the task that maintains the global stores.
    boolean isGlobal() {
        return sub.id() == TopologyPlan.GLOBALS;
    }

    /// Returns the exception that interrupted the task's work, or null. Its stores and output may be half updated, so
    /// it must be closed without a commit, even if application code has caught the exception.
    public StreamsException failure() {
        return failure;
    }

    StreamsException fail(StreamsException why) {
        if (failure == null) failure = why;
        progressed = true;
        return why;
    }

    /// Every call that reaches the application's code goes through here or through [#failed]: see [UserCode].
    private void guarded(String what, Runnable work) {
        try {
            work.run();
        } catch (Exception thrown) {
            throw failed(what, thrown);
        }
    }

    private StreamsException failed(String what, Exception thrown) {
        return fail(UserCode.ofTask("Task " + id + " could not " + what, thrown));
    }

    /// Opens the stores. They may be read then, and restored.
    public void open() {
        guarded("open its stores", stores::open);
    }

    public List<ChangelogState> changelogs() {
        try {
            return stores.changelogs();
        } catch (Exception thrown) {
            throw failed("read the offsets of its stores", thrown);
        }
    }

    /// Applies changelog records to a store, in order.
    public void restore(String store, List<ConsumerRecord<byte[], byte[]>> records) {
        guarded("restore store " + store, () -> stores.restore(store, records));
    }

    /// Whether [#expect] makes the restore of a store faster.
    public boolean skipsExpired(String store) {
        return stores.skipsExpired(store);
    }

    /// Tells an empty store of a key near the end of its changelog, so that it drops what will have expired by then.
    ///
    /// @return the timestamp before which the changelog need not be read; 0 if all of it must be
    public long expect(String store, byte[] key) {
        return stores.expect(store, key);
    }

    /// Null unless a store with a changelog has been found corrupt, by whichever thread. Then the task's work must not
    /// be committed: closing the task deletes that store, and the next opening restores it.
    public CorruptStoreException corruption() {
        return stores.corruption();
    }

    /// Logs a tombstone for the key of a record that is in a store's changelog, if the store lacks that key.
    public void logIfDeleted(String store, StoreRewrite rewrite, ConsumerRecord<byte[], byte[]> logged) {
        if (logged.key() == null || logged.value() == null || !rewrite.lacks(logged.key())) return;
        stores.log(store, logged.key(), null, logged.timestamp(), null);
    }

    /// Marks a store's files for deletion when the task closes.
    public void distrust(String store) {
        stores.distrust(store);
    }

    /// The stores by name, for queries.
    public Map<String, StateStore> stateStores() {
        return stores.all();
    }

    /// Restores stream time and processor metadata from the metadata of the committed offsets.
    public void resume(Map<TopicPartition, OffsetAndMetadata> committed) {
        for (OffsetAndMetadata each : committed.values()) {
            CommitMetadata text = CommitMetadata.read(each.metadata());
            now.streamTimeMs = Math.max(now.streamTimeMs, text.partitionTimeMs());
            text.notes().forEach((key, value) -> notes.merge(key, value, Math::max));
        }
        RestoreStatus.forget(notes);
        resumed = Map.copyOf(committed);
    }

    /// Returns the unchanged committed offsets with the restore progress in their metadata, for publishing that
    /// progress.
    ///
    /// @param filling null to remove the progress, once restoration is complete
    public Map<TopicPartition, OffsetAndMetadata> told(RestoreStatus filling, long wallMs) {
        Map<TopicPartition, OffsetAndMetadata> told = new HashMap<>();
        resumed.forEach((input, at) -> told.put(input, new OffsetAndMetadata(at.offset(), at.leaderEpoch(),
                filling == null ? RestoreStatus.without(at.metadata()) : filling.noted(at.metadata(), wallMs))));
        return told;
    }

    /// Creates and initializes the processors. The stores must be fully restored.
    public void activate(long wallClockMs) {
        now.wallClockMs = wallClockMs;
        now.worker = Thread.currentThread();
        now.set(RecordOrigin.at(Math.max(0, now.streamTimeMs)));
        meters.activate(() -> Arrays.stream(inlets).mapToInt(PartitionInput::size).sum());
        guarded("start", this::assemble);
    }

    private void assemble() {
        stores.followExpiries();
        assembly = new TaskNodes(this, sub);
        steps = assembly.steps();
        for (TopicPartition partition : inputs) {
            open(partition, sub.sources().get(partition.topic()));
        }
        for (TaskStep step : steps) {
            initializing = step.name;
            if (step instanceof ProcessorStep work) work.init();
        }
        initializing = null;
    }

    private void open(TopicPartition partition, TopologyNode.Source source) {
        PartitionInput inlet = new PartitionInput(this, partition, source, assembly.below(source.name()));
        OffsetAndMetadata committed = resumed.get(partition);
        if (committed != null) {
            inlet.partitionTimeMs(CommitMetadata.read(committed.metadata()).partitionTimeMs());
        }
        byPartition.put(partition, inlet);
        inlets = byPartition.values().toArray(PartitionInput[]::new);
    }

    /// Sets the partitions that the task reads from its next activation on.
    public void replaceInputs(Set<TopicPartition> partitions) {
        assert inlets.length == 0 : "the task is active";
        inputs.clear();
        inputs.addAll(partitions);
    }

    /// Updates the sub-topology with the topics that its source patterns currently match.
    public void updateSources(SubTopology current) {
        sub = current;
        stores.updateSources(current);
    }

    /// Reads one more partition from now on: of a topic that was made after the task, and that the
    /// source's pattern matches.
    public void addInput(TopicPartition partition, TopologyNode.Source source) {
        if (inputs.add(partition)) open(partition, source);
    }

    /// Queues a partition's records, which must be in offset order. They replace queued records with the same or later
    /// offsets, as after a log truncation.
    public void add(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        if (!records.isEmpty()) cutAt(partition, records.getFirst().offset());
        PartitionInput inlet = byPartition.get(partition);
        boolean wasEmpty = inlet.isEmpty();
        guarded("read its input", () -> inlet.add(records));
        inlet.deadlineMs = -1;
        if (wasEmpty && !inlet.isEmpty()) ready.add(inlet);
    }

    /// Drops queued records at or after the consumer's position. There are such records only after a log truncation.
    public void cutAt(TopicPartition partition, long offset) {
        PartitionInput inlet = byPartition.get(partition);
        boolean wasEmpty = inlet.isEmpty();
        inlet.cutAt(offset);
        if (!wasEmpty && inlet.isEmpty()) ready.remove(inlet);
    }

    /// Returns how many records of a partition are queued.
    public int buffered(TopicPartition partition) {
        return byPartition.get(partition).size();
    }

    /// Returns the approximate heap size of all queued records.
    public long bufferedBytes() {
        long bytes = 0;
        for (PartitionInput inlet : inlets) bytes += inlet.bytes();
        return bytes;
    }

    /// Records whether the consumer's lag on a partition is zero.
    public void caughtUp(TopicPartition partition, boolean caughtUp) {
        byPartition.get(partition).caughtUp = caughtUp;
    }

    /// Records the consumer's position in a partition.
    public void position(TopicPartition partition, long next) {
        byPartition.get(partition).position(next);
    }

    /// Tells the leader epoch of the consumer's position, which no record tells if a transaction marker came last.
    public void learnEpoch(TopicPartition partition, OffsetAndMetadata position) {
        byPartition.get(partition).learnEpoch(position);
    }

    /// Processes the record with the smallest timestamp, unless an empty partition may yet have a
    /// smaller one.
    ///
    /// @return false if there was nothing to do
    public boolean process(long wallClockMs) {
        now.wallClockMs = wallClockMs;
        if (ready.isEmpty() || ready.size() < inlets.length && mustWait(wallClockMs)) return false;
        progressed = true;
        boolean isEnforced = ready.size() < inlets.length;
        PartitionInput first = ready.poll();
        meters.processed(Math.max(0, now.streamTimeMs - first.headTimestamp()), isEnforced);
        try {
            first.process(now);
        } catch (Exception thrown) {
            throw failed("process a record of " + first.partition, thrown);
        }
        if (!first.isEmpty()) ready.add(first);
        return true;
    }

    /// Whether to wait for partitions without records: as long as the broker is known to have some,
    /// and then `max.task.idle.ms` for producers.
    private boolean mustWait(long nowMs) {
        if (idleMsMax == StreamsConfig.MAX_TASK_IDLE_MS_DISABLED) return false;
        boolean wait = false;
        for (PartitionInput inlet : inlets) {
            if (!inlet.isEmpty()) continue;
            if (!inlet.caughtUp) {
                inlet.deadlineMs = -1;
                wait = true;
            } else {
                if (inlet.deadlineMs < 0) inlet.deadlineMs = Times.sum(nowMs, idleMsMax);
                wait |= nowMs < inlet.deadlineMs;
            }
        }
        return wait;
    }

    /// Whether the last record has made a punctuator of stream time due, which is to be called before the next record.
    public boolean isPunctuationDue() {
        return punctuations.isDue(now.streamTimeMs);
    }

    /// Calls punctuators that are due.
    ///
    /// @return whether any was called
    public boolean punctuate(long wallClockMs) {
        boolean byStreamTime = punctuateStreamTime(wallClockMs);
        return punctuateWallClock(wallClockMs) | byStreamTime;
    }

    public boolean punctuateStreamTime(long wallClockMs) {
        now.wallClockMs = wallClockMs;
        return now.streamTimeMs >= 0 && punctuate(PunctuationType.STREAM_TIME, now.streamTimeMs);
    }

    public boolean punctuateWallClock(long wallClockMs) {
        now.wallClockMs = wallClockMs;
        return punctuate(PunctuationType.WALL_CLOCK_TIME, wallClockMs);
    }

    private boolean punctuate(PunctuationType type, long nowMs) {
        try {
            boolean called = punctuations.call(type, nowMs);
            progressed |= called;
            return called;
        } catch (Exception thrown) {
            throw failed("call a punctuator", thrown);
        }
    }

    /// When a punctuator of the wall clock is due next; the largest number if none is.
    public long nextPunctuationMs() {
        return punctuations.nextWallClockMs();
    }

    void dropped(Drop why) {
        meters.dropped();
        drops.count(why);
    }

    /// Logs what the task has skipped, unless it has done so recently.
    public void reportDrops(long nowMs) {
        if (drops.takeLineIfDue(nowMs) instanceof String line) LOG.warn(line);
    }

    void wantCommit() {
        commitWanted = true;
        progressed = true;
    }

    /// Notes that there is something to commit.
    public void progressed() {
        progressed = true;
    }

    /// Whether a processor asked for a commit.
    public boolean commitWanted() {
        return commitWanted;
    }

    /// Whether a bounded query cannot be answered until the caches are flushed.
    public boolean isFlushAwaited() {
        return progressed && pending.isFlushAwaited();
    }

    /// Whether anything happened since the last commit.
    public boolean hasProgressed() {
        return progressed;
    }

    /// Flushes the stores' caches, so that the results of all processed records are sent to the output.
    public void prepareCommit() {
        guarded("flush its caches", stores::release);
        pending.flushed();
    }

    /// Whether changes of stores wait for [#sendHeldChanges], so that the stores must not be written yet.
    public boolean holdsChanges() {
        return changes.bytes() > 0;
    }

    /// Sends the [HeldChanges]. The brokers must have acknowledged all that was sent up to [#prepareCommit].
    ///
    /// @return whether there were any
    public boolean sendHeldChanges() {
        try {
            return changes.send();
        } catch (Exception thrown) {
            throw failed("write its changelogs", thrown);
        }
    }

    /// Returns the offsets to commit, or an empty map if nothing has happened since [#committed].
    public Map<TopicPartition, OffsetAndMetadata> committable() {
        if (!progressed) return Map.of();
        times.forEach((key, time) -> notes.put(key, time.timeMs()));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (PartitionInput inlet : inlets) {
            if (inlet.next() < 0) continue;
            String text = new CommitMetadata(inlet.partitionTimeMs(), notes).write();
            offsets.put(inlet.partition, new OffsetAndMetadata(inlet.next(), inlet.nextEpoch(), text));
        }
        return offsets;
    }

    /// The offsets were committed.
    public void committed() {
        progressed = false;
        commitWanted = false;
    }

    /// Records that all writes are permanently in the changelogs, up to these offsets. Each persistent store then
    /// atomically writes its buffered changes and its offset.
    public void logged(Map<TopicPartition, Long> offsets) {
        assert !holdsChanges() : "the stores of " + id + " would be ahead of their changelogs";
        stores.logged(offsets);
        stores.persist();
    }

    /// Returns what has newly expired in the changelogs. All work of the task must be committed.
    public Map<TopicPartition, ChangelogExpiry.Expired> expired() {
        return stores.expired();
    }

    /// Returns the heap size of the stores' changes that are buffered until [#logged].
    public long uncommittedBytes() {
        return stores.uncommittedBytes() + changes.bytes();
    }

    /// Whether the files contain no uncommitted writes, so that they can be reused after an abort.
    public boolean hasOnlyCommitted() {
        return stores.haveOnlyCommitted();
    }

    /// Returns the files of the built-in persistent stores, by store name.
    public Map<String, StoreFiles> files() {
        return stores.files();
    }

    /// Commits all stores up to the [#logged] offsets. That includes custom stores, for which it may be expensive.
    public void checkpoint() {
        guarded("commit its stores", stores::commit);
    }

    /// Closes the processors ahead of the task, and flushes the caches, so that what they write as they close can still
    /// be committed. The task must process nothing after this.
    public void closeProcessors() {
        Cleanup cleanup = new Cleanup();
        closeProcessors(cleanup);
        guarded("close its processors", cleanup::rethrow);
        prepareCommit();
    }

    private void closeProcessors(Cleanup cleanup) {
        for (TaskStep step : steps) {
            if (step instanceof ProcessorStep work) cleanup.run(work::close);
        }
        steps = List.of();
    }

    /// Closes the processors but leaves the stores open, so that the task can become a standby or be activated again.
    /// The caches must have been flushed.
    public void deactivate() {
        Cleanup cleanup = new Cleanup();
        closeProcessors(cleanup);
        if (drops.takeLine() instanceof String line) LOG.warn(line);
        changes.discard();
        meters.deactivate();
        byPartition.clear();
        inlets = new PartitionInput[0];
        ready.clear();
        notes.clear();
        times.clear();
        stores.forgetExpiries();
        punctuations.clear();
        now.streamTimeMs = -1;
        now.worker = null;
        progressed = false;
        commitWanted = false;
        guarded("close its processors", cleanup::rethrow);
    }

    /// Deactivates the task, and drops its caches and uncommitted writes. Restoration updates the stores from now on,
    /// so cached entries would be stale when the task is activated again.
    public void rest() {
        deactivate();
        stores.forget();
        stores.discard();
    }

    /// Closes the processors and stores.
    ///
    /// @param clean false if uncommitted work is being discarded, in which case nothing more is written
    public void close(boolean clean) {
        Cleanup cleanup = new Cleanup();
        cleanup.run(this::deactivate);
        boolean isWritten = clean && stores.areAllTrusted() && failure == null;
        if (isWritten && !cleanup.hasFailed()) {
            cleanup.run(() -> {
                // Writes from the processors' close() are discarded locally. They are restored if they reach the
                // changelog.
                stores.release();
                stores.discard();
                stores.commit();
            });
        }
        cleanup.run(() -> stores.close(isWritten && !cleanup.hasFailed()));
        meters.close();
        guarded("close", cleanup::rethrow);
    }

    /// Closes processors and stores, and deletes what these have on disk, so that they are restored
    /// from their changelogs.
    public void closeAndWipe() {
        close(false);
        stores.wipe();
    }

    StateStore globalStore(String name) {
        return around.globalStores().get(name);
    }
}
