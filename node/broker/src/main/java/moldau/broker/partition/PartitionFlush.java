package moldau.broker.partition;

import moldau.base.LogDir;
import moldau.base.fault.DiskFault;
import moldau.log.Flush;
import moldau.log.Log;
import moldau.log.journal.Entry;
import moldau.log.journal.Journal;

/// One flush of a partition's log, and of its future replica during the last step of a move between directories. It is
/// captured on the partition's event loop, runs on a worker thread, and is applied on the event loop again. If writes
/// wait for it and it has only a few new bytes, it is an entry of the directory's journal instead.
final class PartitionFlush {
    private final Partition partition;
    private final Shard shard;
    private final FutureReplica future;
    /// Null unless the journal makes this flush.
    private final Entry entry;
    /// Each of the two is null if its log has nothing to flush.
    private final Flush ofLog;
    private final Flush ofFuture;
    /// False for a flush that only moves the recovery point.
    private final boolean isAwaited;
    private RuntimeException failure;
    /// A failure of the future replica's directory does not take the partition offline.
    private DiskFault futureFailure;
    private long tookNanos;

    /// @param mayUseJournal false if somebody wants the recovery point to move
    PartitionFlush(Partition partition, boolean mayUseJournal) {
        this.partition = partition;
        this.shard = partition.shard();
        this.future = partition.move();
        Log log = partition.log();
        this.isAwaited = partition.syncing().isAwaited() && log.durableEnd() < log.endOffset();
        boolean isTwin = future != null && future.isTwin();
        Journal journal = partition.syncing().isAwaited() && !isTwin ? shard.journal(directory()) : null;
        int bytes = journal != null && mayUseJournal ? log.bytesForJournal(shard.wallMs()) : -1;
        this.entry = bytes > 0 && journal.takes(bytes) ? log.journalEntry(bytes) : null;
        if (entry != null || bytes == 0) this.ofLog = null;
        else this.ofLog = journal != null ? log.flush(journal) : log.flush();
        this.ofFuture = isTwin ? future.log().flush() : null;
    }

    boolean isEmpty() {
        return entry == null && ofLog == null && ofFuture == null;
    }

    boolean isJournaled() {
        return entry != null;
    }

    Journal.Waiting forJournal() {
        return new Journal.Waiting(entry, shard.loop(), () -> {
            failure = entry.failure();
            tookNanos = entry.tookNanos();
            report();
        });
    }

    /// Whether this is one fsync of the latest appends. Any other flush may have a whole segment to write, and other
    /// partitions must not wait for that.
    boolean isShort() {
        return ofFuture == null && ofLog.isOneSync() && partition.syncing().isAwaited();
    }

    LogDir directory() {
        return partition.directory();
    }

    void startAlone() {
        shard.work(partition).run(partition.log(), this::run, shard.loop(), thrown -> {
            if (thrown != null) fail(thrown);
            if (ofFuture == null || hasFailed()) report();
            else startFuture();
        });
    }

    /// It waits in the queue of its own directory, whose disk must not keep the threads of the other one.
    private void startFuture() {
        shard.work(future.logDir()).run(null, ofFuture::run, shard.loop(), thrown -> {
            if (thrown instanceof DiskFault fault) futureFailure = fault;
            else if (thrown != null) fail(thrown);
            report();
        });
    }

    /// Blocks. A failure is kept for [#apply], so that the other flushes of the same job still run.
    void run() {
        try {
            flushLogs();
        } catch (RuntimeException thrown) {
            fail(thrown);
        } catch (Error bug) {
            fail(new IllegalStateException("a flush failed", bug));
        }
    }

    private void flushLogs() {
        long beganNanos = shard.clock().nowNanos();
        if (ofLog != null) ofLog.run();
        tookNanos = shard.clock().nowNanos() - beganNanos;
        partition.syncing().diskResponded();
    }

    void fail(RuntimeException thrown) {
        if (failure == null) failure = thrown;
    }

    boolean hasFailed() {
        return failure != null;
    }

    void report() {
        partition.syncing().ended(this);
    }

    /// Tells the partition what is durable now, or that its directory has failed.
    void apply() {
        if (ofLog != null && shard.journal(directory()) instanceof Journal journal) fail(journal.fault());
        boolean hasFlushed = entry != null ? entry.isDurable() : ofLog != null && failure == null;
        if (hasFlushed) shard.traffic().flushed(partition, tookNanos, isAwaited);
        if (partition.isGone()) return;
        if (failure != null) {
            shard.broken(partition, failure);
            return;
        }
        if (ofFuture != null && partition.move() == future) {
            if (futureFailure == null) future.log().flushed(ofFuture, shard.wallMs());
            else future.unsynced(futureFailure);
        }
        Log log = partition.log();
        if (entry != null && !log.journaled(entry)) partition.syncing().bypassJournal();
        else partition.synced(ofLog != null ? log.flushed(ofLog, shard.wallMs()) : log.durableEnd());
    }
}
