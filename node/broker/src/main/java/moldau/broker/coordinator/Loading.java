package moldau.broker.coordinator;

import java.util.List;
import moldau.base.Disk;
import moldau.base.Guard;
import moldau.base.fault.DiskFault;
import moldau.broker.partition.Partition;
import moldau.state.Runtime;

/// Replays a partition's log into a machine, a piece at a time: pieces are read and decoded on `Work`
/// and applied on the loop. The next piece is decoded while the loop applies the current one.
final class Loading<R> {
    private final Partition partition;
    private final RecordFormat<R> format;
    private final Runtime<R> runtime;
    private final Guard guard;
    private final Ended ended;
    private final int leaderEpoch;

    interface Ended {
        /// @param failure null when everything was replayed, up to the log's end
        void ended(RuntimeException failure);
    }

    Loading(Partition partition, RecordFormat<R> format, Runtime<R> runtime, Guard guard, Ended ended) {
        this.partition = partition;
        this.format = format;
        this.runtime = runtime;
        this.guard = guard;
        this.ended = ended;
        this.leaderEpoch = partition.leaderEpoch();
    }

    /// @param offset of the first record that the machine lacks
    void start(long offset) {
        apply(new LogPiece<>(offset, format));
    }

    /// The log's end is looked up for each piece, because transaction markers can be appended during the load.
    private void apply(LogPiece<R> piece) {
        // While the piece was read the log may have been cut under it, by who follows another now.
        if (isOver()) return;
        long next = piece.nextOffset();
        long end = partition.log().endOffset();
        Disk.Slice slice;
        try {
            slice = next < end ? partition.read(next, LogPiece.BYTES, true, end) : null;
        } catch (DiskFault fault) {
            failed(fault);
            return;
        }
        if (slice != null) read(next, slice);
        piece.replayInto(runtime);
        if (slice == null) ended.ended(null);
    }

    private void read(long offset, Disk.Slice slice) {
        var piece = new LogPiece<>(offset, format);
        partition.shard().work().run(partition, () -> piece.read(slice), partition.shard().loop(),
                guard.done(failure -> {
                    slice.release();
                    assert failure != null || isOver() || piece.nextOffset() > offset : offset;
                    if (failure != null) failed(failure);
                    else apply(piece);
                }));
    }

    private void failed(RuntimeException why) {
        if (why instanceof DiskFault && !partition.isGone()) partition.shard().broken(partition, why);
        ended.ended(why);
    }

    /// Whether another leads, or this broker anew: what it waits for is of no use any more.
    private boolean isOver() {
        return partition.isGone() || partition.leaderEpoch() != leaderEpoch;
    }
}
