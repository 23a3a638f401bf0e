package moldau.broker.share;

import java.util.function.Consumer;
import java.util.function.LongConsumer;
import moldau.base.Guard;
import moldau.broker.partition.Partition;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;

/// Finds the first delayed job in a range of a log.
final class DelayedJobSearch implements JobScan.Visitor {
    private final Partition partition;
    private final Wanted wanted;
    private final long end;
    private final Guard guard;
    private final Consumer<Result> done;
    private RecordTraits found;
    private int piecesLeft = Integer.MAX_VALUE;

    /// Jobs whose delivery time lies between these two times.
    record Wanted(Scheduling scheduling, long dueAfterMs, long dueBeforeMs) {}

    /// @param end no such job lies before it. It is within the range if a job was found, or the log cannot be read
    /// @param job null if none was found
    record Result(long end, RecordTraits job) {}

    DelayedJobSearch(Partition partition, Wanted wanted, long end, Guard guard, Consumer<Result> done) {
        this.partition = partition;
        this.wanted = wanted;
        this.end = end;
        this.guard = guard;
        this.done = done;
    }

    /// Lets the search end without a job if no record among the first `bytes` has a delivery time.
    DelayedJobSearch unlessNoHeaderIn(int bytes) {
        piecesLeft = bytes / JobScan.PIECE_BYTES;
        return this;
    }

    void from(long offset) {
        LongConsumer ended = at -> done.accept(new Result(at, found));
        if (wanted.scheduling.notBeforeHeader().isEmpty()) ended.accept(end);
        else new JobScan(partition, wanted.scheduling, end, guard, this, ended).from(offset);
    }

    @Override
    public boolean wantsAnotherPiece() {
        return piecesLeft-- > 0;
    }

    @Override
    public boolean visit(RecordTraits job, long timestampMs) {
        if (job.notBeforeMs() > 0) piecesLeft = Integer.MAX_VALUE;
        if (job.notBeforeMs() > Math.max(0, wanted.dueAfterMs) && job.notBeforeMs() < wanted.dueBeforeMs) found = job;
        return found == null;
    }
}
