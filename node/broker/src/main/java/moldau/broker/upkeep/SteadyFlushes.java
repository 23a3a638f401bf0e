package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import moldau.log.ResumePointWrite;

/// Flushes logs in the background and moves their resume points, so that a recovery reads only the latest writes. All
/// shards share it.
///
/// A log directory flushes one log at a time, however many shards there are, and the one with the most bytes first. It
/// then rests for as long as that took. So a slow disk gets fewer flushes, and stays free for those that writes wait
/// for. If hundreds of logs wait, it flushes a few together, whose fsyncs share the file system's commits.
public final class SteadyFlushes {
    /// A flush takes four fsyncs, so one log at a time makes at most a hundred in a second.
    private static final long PERIOD_MS_MIN = 40;
    /// A flush that takes longer has written many bytes, which the system would have had to write anyway.
    private static final long REST_MS_MAX = 1_000;
    /// One at a time, so many logs take 20 seconds on a fast disk. A turn takes one more log for each such number.
    private static final int WAITING_PER_FLUSH = 500;
    /// Half of a directory's threads stay free for other work.
    private static final int TOGETHER_MAX = 4;

    private final Map<LogDir, Line> lines = new TreeMap<>();

    private record Due(Partition partition, Log log, LogDir directory, int bytes) {}

    /// The logs of one directory that wait for their turn.
    private static final class Line {
        final PriorityQueue<Due> waiting = new PriorityQueue<>(Comparator.comparingInt(Due::bytes).reversed());
        boolean isBusy;
        /// How many logs of the current turn are not done, and the longest time that one took; -1 if none was flushed.
        int running;
        long tookMs;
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
        for (Line line : lines.values()) line.waiting.removeIf(each -> each.partition.shard() == shard);
        for (Due each : due) lines.computeIfAbsent(each.directory, _ -> new Line()).waiting.add(each);
        for (Line line : lines.values()) if (!line.isBusy) next(line);
    }

    private synchronized void next(Line line) {
        line.isBusy = !line.waiting.isEmpty();
        line.running = Math.min(TOGETHER_MAX, (line.waiting.size() + WAITING_PER_FLUSH - 1) / WAITING_PER_FLUSH);
        line.tookMs = -1;
        for (int i = line.running; i > 0; i--) {
            Due due = line.waiting.remove();
            due.partition.shard().loop().insist(() -> takeTurn(due, line));
        }
    }

    private void takeTurn(Due due, Line line) {
        Shard shard = due.partition.shard();
        long beganMs = shard.clock().nowMs();
        try {
            if (begin(due, () -> done(line, shard, shard.clock().nowMs() - beganMs))) return;
        } catch (RuntimeException | Error failure) {
            shard.broken(due.partition, failure);
        }
        done(line, shard, -1);
    }

    /// @param tookMs -1 if the log was not flushed
    private synchronized void done(Line line, Shard shard, long tookMs) {
        line.tookMs = Math.max(line.tookMs, tookMs);
        if (--line.running > 0) return;
        long restMs = Math.max(PERIOD_MS_MIN - line.tookMs, Math.min(line.tookMs, REST_MS_MAX));
        if (line.tookMs < 0) next(line);
        else shard.loop().at(shard.clock().nanosIn(restMs), () -> next(line));
    }

    /// @return false if there is nothing to do, and `ended` will not run
    private static boolean begin(Due due, Task ended) {
        Partition partition = due.partition;
        Shard shard = partition.shard();
        shard.writeGathered();
        ResumePointWrite write = isInUse(due) ? due.log.resumePoints().begin() : null;
        if (write == null) return false;
        partition.sync();
        // The flush runs in the same lane, so the turn lasts until both have ended.
        shard.work(due.directory).run(due.log, write::run, shard.loop(), failure -> {
            ended.run();
            if (!isInUse(due)) return;
            if (failure != null) shard.broken(partition, failure);
            else shard.guard(partition).run(() -> due.log.resumePoints().ended(write));
        });
        return true;
    }

    private static boolean isInUse(Due due) {
        return !due.partition.isGone() && due.partition.log() == due.log;
    }
}
