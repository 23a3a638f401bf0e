package moldau.broker.share;

import java.util.function.Consumer;
import java.util.function.LongConsumer;
import moldau.base.Guard;
import moldau.broker.partition.Partition;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;

/// Finds the first delayed job in a range of a log.
final class DelayedJobSearch {
    private final Partition partition;
    private final Wanted wanted;
    private final long end;
    private final Guard guard;
    private final Consumer<Result> done;
    private RecordTraits found;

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

    void from(long offset) {
        LongConsumer ended = at -> done.accept(new Result(at, found));
        if (wanted.scheduling.notBeforeHeader().isEmpty()) ended.accept(end);
        else new JobScan(partition, wanted.scheduling, end, guard, (job, _) -> continuesAfter(job), ended).from(offset);
    }

    private boolean continuesAfter(RecordTraits job) {
        if (job.notBeforeMs() > Math.max(0, wanted.dueAfterMs) && job.notBeforeMs() < wanted.dueBeforeMs) found = job;
        return found == null;
    }
}
