package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import moldau.base.Disk;
import moldau.base.Guard;
import moldau.base.Task;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Tier;
import moldau.log.Log;
import moldau.log.tier.RemoteRun;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;

/// Reads the jobs in a range of a log, on the disk or in the tier. It reads a piece at a time on `Work`, because old
/// records are seldom in the page cache.
final class JobScan {
    static final int PIECE_BYTES = 256 << 10;
    private static final long TIER_PAUSE_MS = 50;
    private static final int TIER_PAUSES_MAX = 600;

    private final Partition partition;
    private final Shard shard;
    private final Scheduling scheduling;
    private final long end;
    private final Guard guard;
    private final Visitor visitor;
    private final LongConsumer done;
    private int pauses;

    interface Visitor {
        /// Is called off the loop.
        ///
        /// @return false to end the scan at this job
        boolean visit(RecordTraits job, long timestampMs);

        /// Returns the first offset from `from` on that is worth reading.
        default long nextWanted(long from) {
            return from;
        }

        /// Is called on the loop before each read.
        default boolean wantsAnotherPiece() {
            return true;
        }
    }

    private record Reached(long offset, boolean isLast) {}

    /// @param done gets the offset at which the scan has ended. That is before `end` if the visitor has ended it, or
    ///     the log cannot be read.
    JobScan(Partition partition, Scheduling scheduling, long end, Guard guard, Visitor visitor, LongConsumer done) {
        this.partition = partition;
        this.shard = partition.shard();
        this.scheduling = scheduling;
        this.end = end;
        this.guard = guard;
        this.visitor = visitor;
        this.done = done;
    }

    void from(long offset) {
        Log log = partition.log();
        long first = partition.tier() == Tier.NONE ? log.startOffset() : log.earliestOffset();
        long next = visitor.nextWanted(Math.max(offset, first));
        if (next >= end) done.accept(end);
        else if (partition.isGone() || next >= log.endOffset() || !visitor.wantsAnotherPiece()) done.accept(next);
        else if (partition.isRemote(next)) readRemote(next);
        else readLocal(next);
    }

    private void readRemote(long offset) {
        RemoteRun run;
        try {
            run = partition.tier().read(offset, PIECE_BYTES, true, false);
        } catch (DiskFault fault) {
            // A remote read also looks up the aborted transactions on the local disk.
            failed(offset, fault);
            return;
        }
        pauses = run == null ? pauses + 1 : 0;
        if (run != null) search(offset, run::batches, () -> {});
        else if (pauses > TIER_PAUSES_MAX) done.accept(offset);
        else shard.loop().at(shard.clock().nanosIn(TIER_PAUSE_MS), guard.task(() -> from(offset)));
    }

    private void readLocal(long offset) {
        Disk.Slice slice;
        try {
            slice = partition.read(offset, PIECE_BYTES, true, partition.log().endOffset());
        } catch (DiskFault fault) {
            failed(offset, fault);
            return;
        }
        if (slice == null) done.accept(end);
        else search(offset, () -> bytesOf(slice), slice::release);
    }

    private static ByteBuffer bytesOf(Disk.Slice slice) {
        var bytes = ByteBuffer.allocate(slice.bytes());
        slice.file().read(slice.position(), bytes);
        return bytes.flip();
    }

    private void search(long offset, Supplier<ByteBuffer> piece, Task release) {
        var result = new Reached[1];
        Work.Job job = () -> result[0] = visit(piece.get(), offset);
        shard.work(partition).run(this, job, shard.loop(), guard.done(failure -> {
            release.run();
            if (failure != null) failed(offset, failure);
            else if (result[0].isLast) done.accept(result[0].offset);
            else from(result[0].offset);
        }));
    }

    private void failed(long offset, RuntimeException why) {
        if (!(why instanceof DiskFault || why instanceof Malformed)) throw why;
        if (why instanceof DiskFault && !partition.isGone()) shard.broken(partition, why);
        done.accept(offset);
    }

    /// Off the loop.
    private Reached visit(ByteBuffer piece, long from) {
        long next = from;
        for (var batches = new Batches().over(piece); next < end && batches.next(); ) {
            Batch batch = batches.batch();
            if (!batch.isIntact()) break;
            boolean isWanted = !batch.isControl() && visitor.nextWanted(next) <= batch.lastOffset();
            RecordTraits last = isWanted ? visit(batch, next) : null;
            if (last != null) return new Reached(last.offset(), true);
            next = batch.nextOffset();
        }
        if (next <= from) throw new Malformed("no intact batch for offset " + from);
        return new Reached(next, false);
    }

    /// Returns the job at which the visitor has ended the scan, or null.
    private RecordTraits visit(Batch batch, long from) {
        try (var records = Records.withinHeap()) {
            RecordTraits.Source source = new TraitsReader(scheduling, 0, false, _ -> {}).of(batch, records);
            for (RecordTraits each = source.from(from); each != null; each = source.from(each.offset() + 1)) {
                if (!visitor.visit(each, records.timestamp())) return each;
            }
            return null;
        }
    }
}
