package moldau.broker.partition;

import java.util.ArrayList;
import java.util.List;
import moldau.base.LogDir;
import moldau.base.Task;
import moldau.log.LogSettings;

/// Group commit of one partition: at most one fsync is under way; all that is appended meanwhile is
/// served by the next one. Under `moldau.durability=replicated` it syncs only as `flush.messages`
/// and `flush.ms` ask.
public final class Syncing {
    private final Partition partition;
    private final Shard shard;
    private State state = State.IDLE;
    /// The next flush has to be one of the log's own files.
    private boolean bypassesJournal;
    private boolean isInJournal;
    private boolean hasFailed;
    private long askedMs;
    /// Worker threads set it too, so that a slow disk shows progress before a whole group of flushes has ended.
    private volatile long endedMs = Long.MIN_VALUE;
    /// What waits for a moment in which nothing is under way.
    private final List<Task> idle = new ArrayList<>(0);

    private enum State {
        IDLE,
        /// The [FlushScheduler] starts a flush at the end of this turn, which covers all appends until then.
        SCHEDULED,
        RUNNING,
        /// A flush is running, and another one has to follow it.
        RUNNING_BEHIND
    }

    Syncing(Partition partition, Shard shard) {
        this.partition = partition;
        this.shard = shard;
    }

    /// The log grew.
    void appended() {
        shard.prepareRollIfNear(partition);
        if (isAwaited() || partition.log().wantsFlush(shard.wallMs())) schedule();
    }

    /// Whether commits wait for the next flush.
    boolean isAwaited() {
        return flushesEveryWrite();
    }

    /// Whether the topic has `moldau.durability=fsync`.
    public boolean flushesEveryWrite() {
        return partition.log().settings().durability() == LogSettings.Durability.FSYNC;
    }

    /// Syncs the log's own files, whatever the settings say, and so moves its recovery point.
    public void now() {
        bypassesJournal = true;
        if (!isIdle()) {
            schedule();
        } else if (capture() instanceof PartitionFlush flush) {
            flush.startAlone();
            askedMs = shard.clock().nowMs();
            state = State.RUNNING;
        }
    }

    /// As [#now], but together with other partitions at the end of the turn.
    void bypassJournal() {
        bypassesJournal = true;
        schedule();
    }

    /// Runs `task` when the journal has no entries of the log, so that its bytes may change. The next append can end
    /// that. It also runs if the partition is gone or its disk has failed.
    public void leaveJournal(Task task) {
        if (!partition.log().isJournaled() || partition.isGone() || hasFailed) {
            task.run();
            return;
        }
        partition.log().leaveJournal();
        bypassJournal();
        idle.add(() -> leaveJournal(task));
    }

    /// Whether the journal is writing the latest appends, which will take about one write of the disk.
    public boolean isInJournal() {
        return isInJournal;
    }

    /// Runs `task` as soon as no sync is under way, before the next one: files may be renamed then.
    public void whenIdle(Task task) {
        if (isIdle()) task.run();
        else idle.add(task);
    }

    public boolean isIdle() {
        return state == State.IDLE;
    }

    /// A log directory that has completed no flush since `sinceMs`, although writes wait for one.
    public record Hanging(LogDir directory, long sinceMs) {}

    /// Returns the directory that has kept the shard's partitions waiting for longest, or null if none waits. One that
    /// works its way through a long queue of flushes does not hang. On the shard's loop.
    public static Hanging hanging(Shard shard) {
        Partition oldest = null;
        for (Partition each : shard.partitions()) {
            boolean waits = !each.syncing().isIdle() && each.syncing().isAwaited();
            if (waits && (oldest == null || each.syncing().askedMs < oldest.syncing().askedMs)) oldest = each;
        }
        if (oldest == null) return null;
        long sinceMs = oldest.syncing().askedMs;
        for (Partition each : shard.partitions()) {
            if (each.directory().equals(oldest.directory())) sinceMs = Math.max(sinceMs, each.syncing().endedMs);
        }
        return new Hanging(oldest.directory(), sinceMs);
    }

    private void schedule() {
        if (state == State.IDLE) {
            shard.flushes().schedule(this);
            askedMs = shard.clock().nowMs();
            state = State.SCHEDULED;
        } else if (state == State.RUNNING) {
            state = State.RUNNING_BEHIND;
        }
    }

    /// Returns the flush that the caller has to start, or null if there is nothing to flush any more.
    PartitionFlush beginScheduled() {
        assert state == State.SCHEDULED : state;
        state = State.IDLE;
        try {
            PartitionFlush flush = capture();
            isInJournal = flush != null && flush.isJournaled();
            if (flush == null) runIdleTasks();
            else state = State.RUNNING;
            return flush;
        } catch (RuntimeException | Error failure) {
            shard.broken(partition, failure);
            return null;
        }
    }

    /// Returns null if the partition is gone, or if all of it is durable, which it is then told at once.
    private PartitionFlush capture() {
        if (partition.isGone()) return null;
        var flush = new PartitionFlush(partition, !bypassesJournal);
        bypassesJournal = false;
        if (!flush.isEmpty()) return flush;
        partition.synced(partition.log().endOffset());
        return null;
    }

    /// Callable from any thread.
    void diskResponded() {
        endedMs = shard.clock().nowMs();
    }

    void ended(PartitionFlush flush) {
        assert state == State.RUNNING || state == State.RUNNING_BEHIND : state;
        boolean isBehind = state == State.RUNNING_BEHIND;
        state = State.IDLE;
        isInJournal = false;
        hasFailed = flush.hasFailed();
        diskResponded();
        shard.guard(partition).run(() -> {
            flush.apply();
            runIdleTasks();
            if (isBehind && isIdle() && !flush.hasFailed() && !partition.isGone()) schedule();
        });
    }

    private void runIdleTasks() {
        if (idle.isEmpty()) return;
        List<Task> waiting = List.copyOf(idle);
        idle.clear();
        for (Task each : waiting) each.run();
    }
}
