package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.base.Disk;
import moldau.base.Guard;
import moldau.base.Task;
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

/// Finds the first delayed job in a range of a log, on the disk or in the tier. It reads a piece at a time on `Work`,
/// because old records are seldom in the page cache.
final class DelayedJobSearch {
    private static final int PIECE_BYTES = 256 << 10;
    private static final long TIER_PAUSE_MS = 50;
    private static final int TIER_PAUSES_MAX = 600;

    private final Partition partition;
    private final Shard shard;
    private final Wanted wanted;
    private final long end;
    private final Guard guard;
    private final Consumer<Result> done;
    private int pauses;

    /// Jobs whose delivery time lies between these two times.
    record Wanted(Scheduling scheduling, long dueAfterMs, long dueBeforeMs) {}

    /// @param end no such job lies before it. It is within the range if a job was found, or the log cannot be read
    /// @param job null if none was found
    record Result(long end, RecordTraits job) {}

    DelayedJobSearch(Partition partition, Wanted wanted, long end, Guard guard, Consumer<Result> done) {
        this.partition = partition;
        this.shard = partition.shard();
        this.wanted = wanted;
        this.end = end;
        this.guard = guard;
        this.done = done;
    }

    void from(long offset) {
        Log log = partition.log();
        long next = Math.max(offset, partition.tier() == Tier.NONE ? log.startOffset() : log.earliestOffset());
        if (next >= end || wanted.scheduling.notBeforeHeader().isEmpty()) endAt(end);
        else if (partition.isGone() || next >= log.endOffset()) endAt(next);
        else if (partition.isRemote(next)) readRemote(next);
        else readLocal(next);
    }

    private void endAt(long offset) {
        done.accept(new Result(offset, null));
    }

    private void readRemote(long offset) {
        RemoteRun run = partition.tier().read(offset, PIECE_BYTES, true, false);
        pauses = run == null ? pauses + 1 : 0;
        if (run != null) search(offset, run::batches, () -> {});
        else if (pauses > TIER_PAUSES_MAX) endAt(offset);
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
        if (slice == null) endAt(end);
        else search(offset, () -> bytesOf(slice), slice::release);
    }

    private static ByteBuffer bytesOf(Disk.Slice slice) {
        var bytes = ByteBuffer.allocate(slice.bytes());
        slice.file().read(slice.position(), bytes);
        return bytes.flip();
    }

    private void search(long offset, Supplier<ByteBuffer> piece, Task release) {
        var result = new Result[1];
        shard.work().run(this, () -> result[0] = firstIn(piece.get(), offset), shard.loop(), guard.done(failure -> {
            release.run();
            if (failure != null) failed(offset, failure);
            else if (result[0].job != null) done.accept(result[0]);
            else from(result[0].end);
        }));
    }

    private void failed(long offset, RuntimeException why) {
        if (!(why instanceof DiskFault || why instanceof Malformed)) throw why;
        if (why instanceof DiskFault && !partition.isGone()) shard.broken(partition, why);
        endAt(offset);
    }

    /// Off the loop.
    private Result firstIn(ByteBuffer piece, long from) {
        long next = from;
        for (var batches = new Batches().over(piece); next < end && batches.next(); ) {
            Batch batch = batches.batch();
            if (!batch.isIntact()) break;
            RecordTraits job = batch.isControl() ? null : firstIn(batch, next);
            if (job != null) return new Result(job.offset(), job);
            next = batch.nextOffset();
        }
        if (next <= from) throw new Malformed("no intact batch for offset " + from);
        return new Result(next, null);
    }

    private RecordTraits firstIn(Batch batch, long from) {
        try (var records = Records.withinHeap()) {
            RecordTraits.Source source = new TraitsReader(wanted.scheduling, 0, _ -> {}).of(batch, records);
            for (RecordTraits each = source.from(from); each != null; each = source.from(each.offset() + 1)) {
                long dueMs = each.notBeforeMs();
                if (dueMs > Math.max(0, wanted.dueAfterMs) && dueMs < wanted.dueBeforeMs) return each;
            }
            return null;
        }
    }
}
