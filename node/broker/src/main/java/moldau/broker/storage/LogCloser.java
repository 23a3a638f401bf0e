package moldau.broker.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.SyncBatch;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Flush;
import moldau.log.Log;
import moldau.log.Logs;
import moldau.log.TopicPartition;
import moldau.wire.Errors;

/// Closes all logs of a broker in good order, so that the next start finds nothing to recover. Each shard closes its
/// own, and those of one directory are then synced together, however many shards they come from.
public final class LogCloser {
    /// Few enough that many jobs wait for the disk side by side, whose journal takes them together.
    private static final int FLUSHES_PER_JOB = 32;

    private final List<DataDirectory> directories;
    private final Consumer<List<Closed>> done;
    private final List<Closed> closed = new ArrayList<>();
    private final Map<LogDir, List<Flush>> flushes = new TreeMap<>();
    private int openShards;

    /// A log that is closed and synced, or not.
    ///
    /// @param clean false if it could not be: its directory needs recovery
    public record Closed(
            TopicPartition name, LogDir directory, long endOffset, long startOffset, long highWatermark,
            boolean clean) {
        static Closed unclean(TopicPartition name, LogDir directory) {
            return new Closed(name, directory, 0, 0, 0, false);
        }

        Closed dirty() {
            return new Closed(name, directory, endOffset, startOffset, highWatermark, false);
        }
    }

    /// @param shards how many will call [#close]
    /// @param done is called on the loop of the last of them
    public LogCloser(List<DataDirectory> directories, int shards, Consumer<List<Closed>> done) {
        this.directories = directories;
        this.openShards = shards;
        this.done = done;
    }

    /// On the shard's loop.
    public void close(Shard shard, AssignedPartitions assigned) {
        assigned.stop(() -> {
            var ofShard = new ArrayList<>(assigned.doubtfulLogs());
            var flushesOfShard = new TreeMap<LogDir, List<Flush>>();
            for (Partition each : shard.partitions()) {
                if (!each.isGone()) close(each, ofShard, flushesOfShard);
            }
            if (isLast(ofShard, flushesOfShard)) flushAll(shard);
        });
    }

    /// Only the last shard's loop uses this object afterwards.
    private synchronized boolean isLast(List<Closed> ofShard, Map<LogDir, List<Flush>> flushesOfShard) {
        closed.addAll(ofShard);
        flushesOfShard.forEach((dir, of) -> flushes.computeIfAbsent(dir, _ -> new ArrayList<>()).addAll(of));
        return --openShards == 0;
    }

    private void flushAll(Shard shard) {
        if (flushes.isEmpty()) {
            done.accept(closed);
            return;
        }
        int[] missing = {flushes.size()};
        flushes.forEach((directory, of) -> flush(shard, disk(directory), of, failed -> {
            if (failed) dirty(closed, directory);
            if (--missing[0] == 0) done.accept(closed);
        }));
    }

    private Disk disk(LogDir directory) {
        for (DataDirectory each : directories) if (each.disk().dir().equals(directory)) return each.disk();
        throw new AssertionError(directory);
    }

    private interface Flushed {
        void done(boolean failed);
    }

    /// Few are synced one by one, which bothers nobody else on the file system; many together.
    private static void flush(Shard shard, Disk disk, List<Flush> all, Flushed flushed) {
        boolean together = all.size() >= SyncBatch.WHOLE_DISK_FILES_MIN && disk.canSyncAll();
        boolean[] failed = {false};
        int[] missing = {(all.size() + FLUSHES_PER_JOB - 1) / FLUSHES_PER_JOB};
        for (int i = 0; i < all.size(); i += FLUSHES_PER_JOB) {
            List<Flush> some = all.subList(i, Math.min(all.size(), i + FLUSHES_PER_JOB));
            Work.Job job = together ? () -> some.forEach(Flush::prepare) : () -> Flush.runAll(some);
            shard.work(disk.dir()).run(null, job, shard.loop(), failure -> {
                failed[0] |= hasFailed(shard, failure);
                if (--missing[0] > 0) return;
                if (!together) flushed.done(failed[0]);
                else shard.work(disk.dir()).run(null, disk::syncAll, shard.loop(),
                        broken -> flushed.done(hasFailed(shard, broken) || failed[0]));
            });
        }
    }

    private static boolean hasFailed(Shard shard, RuntimeException failure) {
        shard.reportingBugs("closing of logs").done(failure);
        return failure != null;
    }

    private static void dirty(List<Closed> closed, LogDir directory) {
        closed.replaceAll(each -> each.directory().equals(directory) ? each.dirty() : each);
    }

    private static void close(Partition partition, List<Closed> closed, Map<LogDir, List<Flush>> flushes) {
        partition.leave(Errors.NOT_LEADER_OR_FOLLOWER);
        Log log = partition.log();
        boolean clean = true;
        try {
            Flush flush = log.close();
            if (flush != null) flushes.computeIfAbsent(partition.directory(), _ -> new ArrayList<>()).add(flush);
        } catch (DiskFault _) {
            clean = false;
        }
        closed.add(new Closed(partition.name(), partition.directory(), log.endOffset(), log.tier().deletedBefore(),
                log.highWatermark(), clean));
        if (partition.copy() != null) closeCopy(partition, closed, flushes);
    }

    /// A copy is read whole when it is opened again; but it may be all there is ([LogMoves]).
    private static void closeCopy(Partition partition, List<Closed> closed, Map<LogDir, List<Flush>> flushes) {
        LogDir directory = partition.copyDirectory();
        try {
            Flush flush = partition.copy().close();
            if (flush != null) flushes.computeIfAbsent(directory, _ -> new ArrayList<>()).add(flush);
        } catch (DiskFault _) {
            closed.add(Closed.unclean(partition.name(), directory));
        }
    }

    /// Whether every log of the directory is closed and flushed.
    public static boolean isClean(DataDirectory directory, List<Closed> closed) {
        return !directory.needsRecovery()
                && closed.stream().allMatch(each -> each.clean() || !each.directory().equals(directory.disk().dir()));
    }

    /// Writes all checkpoints and the markers of directories of which every log is clean. Blocks.
    public static void mark(List<DataDirectory> directories, List<Closed> closed, long brokerEpoch) {
        for (DataDirectory directory : directories) {
            if (!isClean(directory, closed)) continue;
            Map<TopicPartition, Long> ends = directory.noted().ofUnopened(Logs.Checkpoint.RECOVERY_POINT);
            Map<TopicPartition, Long> starts = directory.noted().ofUnopened(Logs.Checkpoint.LOG_START);
            Map<TopicPartition, Long> highWatermarks = directory.noted().ofUnopened(Logs.Checkpoint.HIGH_WATERMARK);
            for (Closed each : closed) {
                if (!each.directory().equals(directory.disk().dir())) continue;
                ends.put(each.name(), each.endOffset());
                if (each.startOffset() > 0) starts.put(each.name(), each.startOffset());
                highWatermarks.put(each.name(), each.highWatermark());
            }
            directory.noted().close(Logs.Checkpoint.RECOVERY_POINT, ends);
            directory.noted().close(Logs.Checkpoint.LOG_START, starts);
            directory.noted().close(Logs.Checkpoint.HIGH_WATERMARK, highWatermarks);
            directory.logs().markClean(brokerEpoch);
        }
    }
}
