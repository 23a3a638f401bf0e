package moldau.broker.partition;

import java.util.ArrayList;
import java.util.List;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.log.Flush;
import moldau.log.Log;
import moldau.log.LogSettings;

/// Group commit of one partition: at most one fsync is under way; all that is appended meanwhile is
/// served by the next one. Under `moldau.durability=replicated` it syncs only as `flush.messages`
/// and `flush.ms` ask.
public final class Syncing {
    private final Partition partition;
    private final Shard shard;
    private boolean underWay;
    private boolean wanted;
    /// Of the sync under way; written off the loop, read when it is done.
    private long tookNanos;
    private long askedMs;
    private long endedMs = Long.MIN_VALUE;
    /// What waits for a moment in which nothing is under way.
    private final List<Task> idle = new ArrayList<>(0);

    Syncing(Partition partition, Shard shard) {
        this.partition = partition;
        this.shard = shard;
    }

    /// The log grew.
    void appended() {
        boolean want = partition.log().settings().durability() == LogSettings.Durability.FSYNC
                || partition.log().wantsFlush(shard.wallMs());
        if (!want) return;
        wanted = true;
        if (!underWay) start();
    }

    /// Syncs what is not on the platter, whatever the settings say.
    public void now() {
        wanted = true;
        if (!underWay) start();
    }

    /// Runs `task` as soon as no sync is under way, before the next one: files may be renamed then.
    public void whenIdle(Task task) {
        if (underWay) idle.add(task);
        else task.run();
    }

    public boolean isIdle() {
        return !underWay;
    }

    /// A log directory that has completed no flush since `sinceMs`, although writes wait for one.
    public record Hanging(LogDir directory, long sinceMs) {}

    /// Returns the directory that has kept the shard's partitions waiting for longest, or null if none waits. One that
    /// works its way through a long queue of flushes does not hang. On the shard's loop.
    public static Hanging hanging(Shard shard) {
        Partition oldest = null;
        for (Partition each : shard.partitions()) {
            boolean waits = each.syncing().underWay
                    && each.log().settings().durability() == LogSettings.Durability.FSYNC;
            if (waits && (oldest == null || each.syncing().askedMs < oldest.syncing().askedMs)) oldest = each;
        }
        if (oldest == null) return null;
        long sinceMs = oldest.syncing().askedMs;
        for (Partition each : shard.partitions()) {
            if (each.directory().equals(oldest.directory())) sinceMs = Math.max(sinceMs, each.syncing().endedMs);
        }
        return new Hanging(oldest.directory(), sinceMs);
    }

    private void start() {
        wanted = false;
        if (partition.isGone()) return;
        Flush flush = partition.log().flush();
        var twin = Twin.of(partition.move());
        if (flush == null && twin == null) {
            partition.synced(partition.log().endOffset());
            return;
        }
        shard.work().run(partition.log(), () -> {
            long begun = shard.clock().nowNanos();
            if (flush != null) flush.run();
            tookNanos = shard.clock().nowNanos() - begun;
            if (twin != null) twin.run();
        }, shard.loop(), failure -> {
            underWay = false;
            endedMs = shard.clock().nowMs();
            shard.guard(partition).run(() -> done(flush, twin, failure));
        });
        underWay = true;
        askedMs = shard.clock().nowMs();
    }

    private void done(Flush flush, Twin twin, RuntimeException failure) {
        if (flush != null && failure == null) shard.traffic().flushed(tookNanos);
        if (!partition.isGone()) {
            if (failure != null) shard.broken(partition, failure);
            else done(flush, twin);
        }
        List<Task> waiting = List.copyOf(idle);
        idle.clear();
        for (Task each : waiting) each.run();
        if (wanted && !underWay && failure == null && !partition.isGone()) start();
    }

    private void done(Flush flush, Twin twin) {
        if (twin != null) twin.done(partition, shard);
        Log log = partition.log();
        partition.synced(flush != null ? log.flushed(flush, shard.wallMs()) : log.recoveryPoint());
    }

    /// The other log of a move, which is synced along.
    private static final class Twin {
        private final FutureReplica move;
        private final Flush flush;
        private DiskFault failure;

        private Twin(FutureReplica move, Flush flush) {
            this.move = move;
            this.flush = flush;
        }

        /// @return null if there is nothing to sync
        static Twin of(FutureReplica move) {
            if (move == null || !move.isTwin()) return null;
            Flush flush = move.log().flush();
            return flush == null ? null : new Twin(move, flush);
        }

        /// The other directory's failure is not the partition's.
        void run() {
            try {
                flush.run();
            } catch (DiskFault fault) {
                failure = fault;
            }
        }

        void done(Partition partition, Shard shard) {
            if (partition.move() != move) return;
            if (failure == null) move.log().flushed(flush, shard.wallMs());
            else move.unsynced(failure);
        }
    }
}
