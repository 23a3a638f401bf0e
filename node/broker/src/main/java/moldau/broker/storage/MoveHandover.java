package moldau.broker.storage;

import java.nio.ByteBuffer;
import moldau.base.Buffers;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import moldau.log.LogName;
import moldau.log.Succession;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;
import moldau.state.cluster.PartitionImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A level copy takes its log's place ([LogMove] draws the way). On the shard's loop.
///
/// Files make way only while no sync of the partition is under way; what reaches the platter in which
/// order is what makes a crash harmless at every moment.
final class MoveHandover {
    private static final Logger LOG = LoggerFactory.getLogger(MoveHandover.class);
    /// What a twin may have unsynced when it begins: producers that wait for an fsync wait for it too.
    private static final int UNSYNCED_BYTES_MAX = 4 << 20;
    private static final long PAUSE_NANOS = 100_000_000L;

    private final int nodeId;
    private final LogMoves moves;
    private final Shard shard;
    private final LogOpener opener;
    /// For what is read here. Null before the first.
    private ByteBuffer scratch;

    MoveHandover(int nodeId, LogMoves moves, Shard shard, LogOpener opener) {
        this.nodeId = nodeId;
        this.moves = moves;
        this.shard = shard;
        this.opener = opener;
    }

    /// The copy has all there is. The controller is told; when it knows, both logs are written.
    void level(LogMove move) {
        assert move.phase == LogMove.Phase.COPYING && move.isLevel() : move + " is " + move.phase;
        if (!move.told) {
            move.told = true;
            moves.listener().told(move.partition);
        }
        if (!isAssigned(move)) return; // Moves.applied() comes back
        if (move.copy.bytesFrom(move.copy.recoveryPoint()) > UNSYNCED_BYTES_MAX) {
            moves.copying().sync(move);
            return;
        }
        move.phase = LogMove.Phase.TWIN;
        storeStart(move);
        move.partition.sync();
    }

    /// The new directory must have the start offset before the log makes way, or a crash would bring deleted records
    /// back (I67). It gets the offset by its checkpoint, and a tiered copy gets it by the next sync.
    private void storeStart(LogMove move) {
        int twinning = ++move.twinnings;
        long start = move.partition.log().tier().deletedBefore();
        move.isStartStored = start == 0;
        if (move.isStartStored) return;
        move.startRose();
        moves.listener().checkpointStarts(move.logDir(), () -> {
            if (moves.isStopped() || move.ended) return;
            if (move.target.noted().storedStart(move.partition.name()) < start) {
                // The new directory's disk is full, so the move waits for room, as it does for records.
                if (move.twinnings == twinning) retreat(move, moves.copying()::pause);
                return;
            }
            move.partition.syncing().whenIdle(() -> move.isStartStored |= move.twinnings == twinning);
            move.partition.sync();
        });
    }

    private boolean isAssigned(LogMove move) {
        ClusterImage image = shard.image();
        if (image.metadataVersion() < Features.METADATA_3_7_IV2) return true;
        PartitionImage now = image.partition(move.partition.topicId(), move.partition.name().partition());
        return now != null && move.target.id().equals(now.directory(nodeId));
    }

    /// Something was written to the log of a twin.
    void written(LogMove move) {
        boolean well = false;
        try {
            well = copyNow(move) == LogMove.Taken.WELL;
        } catch (DiskFault fault) {
            moves.broken(move, fault);
        }
        if (!well) retreat(move, moves.copying()::pause);
    }

    /// Makes the copy level, here and now.
    LogMove.Taken copyNow(LogMove move) {
        if (scratch == null) scratch = Buffers.unpooled(MoveCopier.PIECE_BYTES);
        return move.copyNow(scratch);
    }

    /// More of both logs of a twin is on the platter.
    void synced(LogMove move) {
        if (move.phase != LogMove.Phase.TWIN || moves.isStopped() || !move.isStartStored) return;
        Log log = move.partition.log();
        boolean asSafe = move.copy.recoveryPoint() >= log.durableEnd() && move.copy.isSettled();
        if (asSafe) move.partition.syncing().whenIdle(() -> leaveIfCovered(move));
        // A twin is flushed only with its log, which may never be written to again.
        else if (move.copy.isFlushOwed()) retreat(move, moves.copying()::pause);
    }

    /// The log makes way only when a restart would find its producers in the copy.
    private void leaveIfCovered(LogMove move) {
        if (!isTwin(move)) return;
        switch (Succession.inheritance(move.copy, move.partition.log())) {
            // That takes a task of its own, because this may run in the middle of the turn's writes.
            case NOT_BEGUN -> shard.loop().insist(() -> inherit(move));
            case AWAITS_FLUSH -> move.partition.sync();
            case NO_ROOM -> retreat(move, moves.copying()::pause);
            case DURABLE -> leave(move);
        }
    }

    private void leave(LogMove move) {
        Log log = move.partition.log();
        Disk disk = opener.directory(move.partition.directory()).disk();
        try {
            Succession.makeWay(move.copy, log, moves.unique());
        } catch (DiskFault fault) {
            shard.broken(move.partition, fault);
            return;
        }
        move.phase = LogMove.Phase.LEAVING;
        int departure = ++move.departures;
        shard.work(disk.dir()).run(null, () -> disk.syncDirectory(Path.ROOT), shard.loop(), failure -> {
            if (failure != null) shard.broken(move.partition, failure);
            else move.partition.syncing().whenIdle(() -> arrive(move, departure));
        });
    }

    private boolean isTwin(LogMove move) {
        return !moves.isStopped() && !move.ended && move.phase == LogMove.Phase.TWIN;
    }

    private void inherit(LogMove move) {
        shard.writeGathered();
        if (!isTwin(move)) return;
        try {
            if (Succession.inherit(move.copy, move.partition.log(), shard.wallMs())) move.partition.sync();
            else retreat(move, moves.copying()::pause);
        } catch (RuntimeException | Error failure) {
            moves.broken(move, failure);
        }
    }

    private void arrive(LogMove move, int departure) {
        if (!isLeaving(move, departure)) return;
        shard.writeGathered();
        if (!isLeaving(move, departure)) return;
        Partition partition = move.partition;
        Log before = partition.log();
        LogDir from = partition.directory();
        try {
            move.copy.rename(LogName.live(partition.name()));
        } catch (DiskFault fault) {
            moves.broken(move, fault);
            if (LogMoves.isFull(fault)) again(move, departure);
            return;
        }
        Succession.complete(move.copy, before);
        moves.end(move);
        partition.moved(move.copy, move.target.disk().dir());
        delete(before, from);
        LOG.info("Moved {} from {} to {}", partition, from, move.target);
        moves.listener().moved(partition, from);
        partition.sync();
        if (move.next != null) moves.begin(partition, move.next);
    }

    /// Still, and not again: a later departure waits for a sync of its own.
    private boolean isLeaving(LogMove move, int departure) {
        return !moves.isStopped() && !move.ended && move.phase == LogMove.Phase.LEAVING
                && move.departures == departure;
    }

    private void again(LogMove move, int departure) {
        shard.loop().at(shard.clock().nowNanos() + PAUSE_NANOS,
                () -> move.partition.syncing().whenIdle(() -> arrive(move, departure)));
    }

    /// Renamed already, so that a start would do it too.
    private void delete(Log before, LogDir from) {
        try {
            moves.remove(before.delete(moves.unique()));
        } catch (DiskFault fault) {
            if (!LogMoves.isFull(fault)) shard.broken(from, fault);
        }
    }

    /// The copy cannot be kept up: the log goes on alone, under its own name. At once, even if a sync is
    /// under way, which then does not count: what is acknowledged from now on is in this log only, and a
    /// start would take the copy.
    void retreat(LogMove move, Task then) {
        boolean hasLeft = move.phase == LogMove.Phase.LEAVING;
        if (move.isTwin()) move.phase = LogMove.Phase.COPYING;
        if (hasLeft) comeBack(move.partition);
        then.run();
    }

    private void comeBack(Partition partition) {
        try {
            partition.log().rename(LogName.live(partition.name()));
        } catch (DiskFault fault) {
            shard.broken(partition, fault);
            return;
        }
        partition.sync();
    }
}
