package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import moldau.base.LogDir;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import moldau.log.ResumePointWrite;

/// Flushes logs in the background and moves their resume points, so that a recovery reads only the latest writes. All
/// shards share it.
///
/// A log directory flushes one batch at a time, however many shards there are, and the logs with the most bytes first.
/// It then rests for as long as that took. So a slow disk gets fewer flushes, and stays free for those that writes wait
/// for. The fsyncs of a batch share the file system's commits, each of which writes the inodes of all busy files.
public final class SteadyFlushes {
    /// A flush takes four fsyncs, so there are at most 400 in a second.
    private static final long PERIOD_MS_PER_LOG = 10;
    /// A batch that takes longer has written many bytes, which the system would have had to write anyway.
    private static final long REST_MS_MAX = 1_000;
    private static final int BATCH_LOGS_MAX = 32;
    /// The writes that wait for the disk meanwhile must get their turn soon. A larger log is flushed alone.
    private static final int BATCH_BYTES_MAX = 2 << 20;

    private final Map<LogDir, Line> lines = new TreeMap<>();

    private record Due(Partition partition, Log log, LogDir directory, int bytes) {
        Shard shard() {
            return partition.shard();
        }

        boolean isInUse() {
            return !partition.isGone() && partition.log() == log;
        }
    }

    /// The logs of one directory that wait for their turn.
    private static final class Line {
        final PriorityQueue<Due> waiting = new PriorityQueue<>(Comparator.comparingInt(Due::bytes).reversed());
        boolean isBusy;
    }

    /// Lines up the logs of a shard that have had new bytes for `ageMs`. On the shard's loop.
    void look(Shard shard, long ageMs) {
        long nowMs = shard.clock().nowMs();
        var due = new ArrayList<Due>();
        for (Partition each : shard.partitions()) {
            int bytes = each.isGone() ? 0 : each.log().resumePoints().dueBytes(nowMs, ageMs);
            if (bytes > 0) due.add(new Due(each, each.log(), each.directory(), bytes));
        }
        replace(shard, due);
    }

    void stop(Shard shard) {
        replace(shard, List.of());
    }

    private synchronized void replace(Shard shard, List<Due> due) {
        for (Line line : lines.values()) line.waiting.removeIf(each -> each.shard() == shard);
        for (Due each : due) lines.computeIfAbsent(each.directory, _ -> new Line()).waiting.add(each);
        for (Line line : lines.values()) if (!line.isBusy) next(line);
    }

    private synchronized void next(Line line) {
        var logs = new ArrayList<Due>();
        for (long bytes = 0; !line.waiting.isEmpty() && logs.size() < BATCH_LOGS_MAX && bytes < BATCH_BYTES_MAX; ) {
            logs.add(line.waiting.remove());
            bytes += logs.getLast().bytes;
        }
        line.isBusy = !logs.isEmpty();
        var batch = new Batch(line, logs.size());
        for (Due each : logs) each.shard().loop().insist(() -> batch.begin(each));
    }

    /// The logs are captured on their loops, their resume points are written in one job, and then each is flushed.
    private final class Batch {
        private final Line line;
        private final Map<Due, ResumePointWrite> writes = new LinkedHashMap<>();
        /// How many logs have not finished the present step.
        private int missing;
        private long beganMs;

        Batch(Line line, int logs) {
            this.line = line;
            this.missing = logs;
        }

        void begin(Due due) {
            Shard shard = due.shard();
            ResumePointWrite write = null;
            try {
                shard.writeGathered();
                if (due.isInUse()) write = due.log.resumePoints().begin();
            } catch (RuntimeException | Error failure) {
                shard.broken(due.partition, failure);
            }
            if (!isLastToBegin(due, write)) return;
            if (writes.isEmpty()) next(line);
            else write(shard, due.directory);
        }

        private synchronized boolean isLastToBegin(Due due, ResumePointWrite write) {
            if (write != null) writes.put(due, write);
            return --missing == 0;
        }

        private void write(Shard shard, LogDir directory) {
            missing = writes.size();
            beganMs = shard.clock().nowMs();
            shard.work(directory).run(null, () -> ResumePointWrite.runAll(List.copyOf(writes.values())), shard.loop(),
                    this::written);
        }

        private void written(RuntimeException failure) {
            writes.forEach((due, write) -> due.shard().loop().insist(() -> flush(due, write, failure)));
        }

        private void flush(Due due, ResumePointWrite write, RuntimeException failure) {
            Shard shard = due.shard();
            if (due.isInUse() && failure != null) shard.broken(due.partition, failure);
            if (due.isInUse() && failure == null) {
                shard.guard(due.partition).run(() -> {
                    due.log.resumePoints().ended(write);
                    due.partition.sync();
                });
            }
            // The flush runs in this lane, so the empty job ends after it.
            shard.work(due.directory).run(due.log, () -> {}, shard.loop(), _ -> {
                if (isLastToEnd()) rest(shard);
            });
        }

        private synchronized boolean isLastToEnd() {
            return --missing == 0;
        }

        private void rest(Shard shard) {
            long tookMs = shard.clock().nowMs() - beganMs;
            long restMs = Math.max(PERIOD_MS_PER_LOG * writes.size() - tookMs, Math.min(tookMs, REST_MS_MAX));
            shard.loop().at(shard.clock().nanosIn(restMs), () -> next(line));
        }
    }
}
