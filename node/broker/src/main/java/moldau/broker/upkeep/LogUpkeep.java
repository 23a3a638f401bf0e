package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerLogSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.partition.Component;
import moldau.broker.partition.FutureReplica;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.storage.AssignedPartitions;
import moldau.log.Logs;
import moldau.log.TopicPartition;
import moldau.state.cluster.ClusterDelta;

/// What one shard does on the side, by the clock: retention, compaction, checkpoints, forgetting idle
/// producers, flushing what `flush.ms` asks for. A bounded amount per turn.
public final class LogUpkeep implements Component {
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final int PARTITIONS_PER_TURN = 200;

    private final Shard shard;
    private final AssignedPartitions assigned;
    private final Notes notes;
    private final Supplier<Pace> paces;
    private final Compactor compacting;
    private final Set<Partition> risen = new LinkedHashSet<>();
    private final GuardedJob startsJob;
    private final GuardedJob compactionJob;
    private Pace pace;
    private Loop.Timer nextCompaction;
    private boolean isNotingStarts;
    private boolean stopped;

    /// How often, in milliseconds.
    ///
    /// @param retentionFirst until the first look at retention
    /// @param retention `log.retention.check.interval.ms`
    /// @param highWatermarks `replica.high.watermark.checkpoint.interval.ms`
    /// @param recoveryPoints `log.flush.offset.checkpoint.interval.ms`
    /// @param startOffsets `log.flush.start.offset.checkpoint.interval.ms`
    /// @param producers `producer.id.expiration.check.interval.ms`
    /// @param producerExpiration `producer.id.expiration.ms`
    /// @param compaction `log.cleaner.backoff.ms`
    public record Pace(
            long retentionFirst, long retention, long highWatermarks, long recoveryPoints,
            long startOffsets, long producers, long producerExpiration, long compaction) {
        public static Pace of(Settings settings) {
            return new Pace(
                    settings.get(BrokerLogSettings.LOG_INITIAL_TASK_DELAY_MS),
                    settings.get(BrokerLogSettings.LOG_RETENTION_CHECK_INTERVAL_MS),
                    settings.get(ReplicationSettings.REPLICA_HIGH_WATERMARK_CHECKPOINT_INTERVAL_MS),
                    settings.get(BrokerLogSettings.LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS),
                    settings.get(BrokerLogSettings.LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS),
                    settings.get(BrokerLogSettings.PRODUCER_ID_EXPIRATION_CHECK_INTERVAL_MS),
                    settings.get(BrokerLogSettings.PRODUCER_ID_EXPIRATION_MS),
                    settings.get(BrokerLogSettings.LOG_CLEANER_BACKOFF_MS));
        }
    }

    /// Where the offsets of all shards come together: a directory has one file for all of them.
    public interface Notes {
        /// Directories that can be written.
        List<LogDir> places();

        void note(LogDir directory, Logs.Checkpoint kind, int shard, Map<TopicPartition, Long> offsets);

        /// Runs `task` on `loop` when all that was noted before is written, or has found the disk full.
        ///
        /// @param failed runs instead if a bug has kept start offsets from being written
        void whenWritten(Loop loop, Task task, Task failed);
    }

    /// @param paces gives the pace as the dynamic settings have it now
    /// @param compacting null where `log.cleaner.enable` is false
    public LogUpkeep(
            Shard shard, AssignedPartitions assigned, Notes notes, Supplier<Pace> paces, Compactor compacting) {
        this.compacting = compacting;
        this.shard = shard;
        this.assigned = assigned;
        this.notes = notes;
        this.paces = paces;
        this.compactionJob = new GuardedJob(shard, "choice of a log to compact");
        this.startsJob = new GuardedJob(shard, "checkpoint of deleted records", () -> {}, () -> {
            shard.partitions().forEach(risen::add);
            noteRisenStarts();
        });
    }

    /// On the shard's loop.
    @Override
    public void start() {
        pace = paces.get();
        shard.starts(this::startRose);
        every("retention", pace.retentionFirst(), pace.retention(), this::retention);
        every("checkpoint of high watermarks", pace.highWatermarks(), pace.highWatermarks(), this::noteHighWatermarks);
        every("checkpoint of recovery points", pace.recoveryPoints(), pace.recoveryPoints(), this::noteRecoveryPoints);
        every("checkpoint of start offsets", pace.startOffsets(), pace.startOffsets(), this::noteStartOffsets);
        every("expiry of producers", pace.producers(), pace.producers(), this::expireProducers);
        every("periodic flush", 1_000, 1_000, this::flushDue);
        if (compacting == null) return;
        every("checkpoint of the cleaner", pace.recoveryPoints(), pace.recoveryPoints(), compacting::note);
        compactIn(pace.compaction());
    }

    /// `producer.id.expiration.ms` and `log.cleaner.backoff.ms` may change while the broker runs.
    @Override
    public void applied(ClusterDelta delta) {
        if (pace == null || delta.configs().isEmpty()) return;
        Pace before = pace;
        pace = paces.get();
        if (compacting == null || pace.compaction() == before.compaction()) return;
        nextCompaction.cancel();
        compactIn(pace.compaction());
    }

    private void compactIn(long ms) {
        nextCompaction = shard.loop().at(shard.clock().nanosIn(ms), () -> {
            if (stopped) return;
            compactIn(Math.max(pace.compaction(), 1_000));
            if (!compactionJob.isPaused()) compactionJob.run(compacting::look);
        });
    }

    /// Applies retention and looks for logs to compact without waiting for their intervals.
    public void checkNow() {
        if (stopped) return;
        retention();
        assigned.retention().drain();
        if (compacting != null) compacting.look();
    }

    @Override
    public void stop() {
        stopped = true;
    }

    private void every(String name, long firstMs, long ms, Task what) {
        every(new GuardedJob(shard, name), firstMs, ms, what);
    }

    private void every(GuardedJob job, long firstMs, long ms, Task what) {
        shard.loop().at(shard.clock().nanosIn(firstMs), () -> {
            if (stopped) return;
            if (!job.isPaused()) job.run(what);
            // 0 is once, as with Apache Kafka.
            if (ms > 0) every(job, ms, ms, what);
        });
    }

    private interface Each {
        void partition(Partition partition);
    }

    /// Walks all partitions, some at a time, so that clients need not wait for the walk.
    private void walk(Each each) {
        var all = new ArrayList<Partition>();
        for (Partition partition : shard.partitions()) all.add(partition);
        walk(all, 0, each);
    }

    private void walk(List<Partition> all, int from, Each each) {
        // The expiry of producers must not meet an append that could still be taken back.
        shard.writeGathered();
        int end = Math.min(all.size(), from + PARTITIONS_PER_TURN);
        for (int i = from; i < end; i++) {
            Partition partition = all.get(i);
            if (partition.isGone()) continue;
            try {
                each.partition(partition);
            } catch (RuntimeException | Error failure) {
                shard.broken(partition, failure);
            }
        }
        if (end < all.size() && !stopped) shard.loop().insist(() -> walk(all, end, each));
    }

    private void retention() {
        shard.partitions().forEach(assigned.retention()::add);
    }

    private void expireProducers() {
        walk(this::expireProducers);
    }

    /// Each slice of a partition with very many producers waits for a turn of its own.
    private void expireProducers(Partition partition) {
        if (partition.log().expireProducers(shard.wallMs(), pace.producerExpiration())) return;
        shard.loop().insist(() -> {
            if (!stopped) walk(List.of(partition), 0, this::expireProducers);
        });
    }

    private void flushDue() {
        walk(partition -> {
            if (partition.log().wantsFlush(shard.wallMs())) partition.syncing().now();
        });
    }

    private interface OffsetOf {
        /// @return -1 for none
        long of(Partition partition);
    }

    private void noteHighWatermarks() {
        note(Logs.Checkpoint.HIGH_WATERMARK, partition -> partition.log().highWatermark());
    }

    /// Replicas lie elsewhere now.
    public void moved() {
        noteRecoveryPoints();
        noteStartOffsets();
        noteHighWatermarks();
        if (compacting != null) compacting.note();
    }

    private void noteRecoveryPoints() {
        // A partition that was dropped in the middle of a cut has a recovery point that is too high.
        note(Logs.Checkpoint.RECOVERY_POINT, partition -> partition.isGone() ? -1 : partition.log().recoveryPoint());
    }

    /// Records that were deleted on request must not come back after a crash, so this does not wait for the clock. All
    /// starts that rise in one turn, or during one write, are written together.
    private void startRose(Partition partition) {
        risen.add(partition);
        if (isNotingStarts) return;
        isNotingStarts = true;
        shard.loop().atTurnEnd(startsJob.task(this::noteRisenStarts));
    }

    private void noteRisenStarts() {
        isNotingStarts = !risen.isEmpty() && !stopped;
        if (!isNotingStarts) return;
        var starts = new LinkedHashMap<Partition, Long>();
        for (Partition each : risen) starts.put(each, each.log().tier().deletedBefore());
        risen.clear();
        checkpointStarts(startsJob.task(() -> {
            starts.forEach((each, start) -> shard.guard(each).run(() -> each.startCheckpointed(start)));
            noteRisenStarts();
        }));
    }

    /// Notes all start offsets, and runs `written` when they are on disk or have found the disk full.
    public void checkpointStarts(Task written) {
        noteStartOffsets();
        notes.whenWritten(shard.loop(), written, () -> shard.loop().at(shard.clock().nowNanos() + SECOND_NANOS,
                startsJob.task(() -> checkpointStarts(written))));
    }

    private void noteStartOffsets() {
        note(Logs.Checkpoint.LOG_START, partition -> Math.max(0, partition.log().tier().deletedBefore()));
    }

    private void note(Logs.Checkpoint kind, OffsetOf offset) {
        var byDirectory = new TreeMap<LogDir, Map<TopicPartition, Long>>();
        // Where nothing is left there is something to note, too.
        for (LogDir each : notes.places()) byDirectory.put(each, new LinkedHashMap<>());
        for (Partition partition : shard.partitions()) {
            var of = byDirectory.computeIfAbsent(partition.directory(), _ -> new LinkedHashMap<>());
            long value = offset.of(partition);
            if (value >= 0) of.put(partition.name(), value);
            // After a crash, a twin can be opened in place of its log.
            if (kind == Logs.Checkpoint.LOG_START && value > 0 && partition.move() instanceof FutureReplica move
                    && move.isTwin() && byDirectory.containsKey(move.logDir())) {
                byDirectory.get(move.logDir()).put(partition.name(), value);
            }
        }
        byDirectory.forEach((directory, offsets) -> notes.note(directory, kind, shard.loop().index(), offsets));
    }
}
