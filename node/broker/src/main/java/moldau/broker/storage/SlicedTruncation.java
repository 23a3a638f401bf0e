package moldau.broker.storage;

import java.util.function.BooleanSupplier;
import moldau.base.Task;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.LogRead;
import moldau.log.Removal;
import moldau.replication.isr.Following;

/// Prepares the truncation of a partition that does not lead, so that no turn of the event loop is long. Segments leave
/// a few at a time, and what the log must know afterwards is read on `Work`. On the shard's loop.
///
/// If the partition gets another role meanwhile, the rest is left undone. The log is then a prefix of what it was, as
/// after a crash, and the next leader says again where it diverges.
final class SlicedTruncation {
    private static final long RETRY_MS = 1_000;

    private final AssignedPartitions assigned;
    private final Partition partition;
    private final Shard shard;
    private final Following following;
    private final int epoch;
    private final long offset;
    private final Task truncate;
    private boolean hasShortened;

    /// As [AssignedPartitions#prepareTruncation].
    SlicedTruncation(AssignedPartitions assigned, Partition partition, long offset, Task truncate) {
        this.assigned = assigned;
        this.partition = partition;
        this.shard = partition.shard();
        this.following = partition.following();
        this.epoch = partition.knownEpoch();
        this.offset = offset;
        this.truncate = truncate;
    }

    private boolean isWanted() {
        return !partition.isLeader() && partition.following() == following && partition.knownEpoch() == epoch;
    }

    void step() {
        if (partition.isGone() || assigned.isStopped()) return;
        if (!isWanted()) {
            if (hasShortened) restoreProducers();
        } else if (offset < partition.log().endOffset() && partition.log().isJournaled()) {
            partition.syncing().leaveJournal(() -> shard.loop().insist(nextStep()));
        } else if (partition.log().shortenTowards(offset) instanceof Removal removal) {
            shortened(removal);
        } else if (neededRead() instanceof LogRead read) {
            read(read, this::isWanted);
        } else {
            truncate.run();
        }
    }

    private void shortened(Removal removal) {
        hasShortened = true;
        assigned.later(removal);
        partition.changed();
        if (partition.move() != null) partition.move().truncatedTo(partition.log().endOffset());
        assigned.wasCut(partition);
        shard.loop().insist(nextStep());
    }

    private LogRead neededRead() {
        LogRead read = partition.log().truncationRead(offset);
        return read != null || partition.copy() == null ? read : partition.copy().truncationRead(offset);
    }

    /// A follower fetches nothing until its log knows the producers again. The sync tells its fetcher.
    private void restoreProducers() {
        if (partition.log().producersRead() instanceof LogRead read) {
            read(read, () -> true);
        } else {
            partition.news();
            assigned.wasCut(partition);
        }
    }

    private void read(LogRead read, BooleanSupplier isWanted) {
        shard.logReads().run(partition, read, isWanted, mayGoOn -> {
            if (mayGoOn) step();
            else shard.loop().at(shard.clock().nanosIn(RETRY_MS), nextStep());
        });
    }

    private Task nextStep() {
        return shard.guard(partition).task(() -> {
            shard.writeGathered();
            step();
        });
    }
}
