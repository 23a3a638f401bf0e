package moldau.broker.coordinator;

import java.util.function.Function;
import java.util.function.LongConsumer;
import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.Decision;
import moldau.state.Machine;
import moldau.state.PendingReply;
import moldau.state.Refusal;
import moldau.state.Reply;
import moldau.state.Runtime;
import moldau.state.Transaction;

/// One machine on one partition that we lead, in one leader epoch: loading, then answering. On the
/// partition's loop. A bug in the machine drops the partition with it, so that another replica takes over.
final class Hosted<R, M extends Machine<R>> implements Guard {
    private final Partition partition;
    private final int leaderEpoch;
    private final M machine;
    private final Runtime<R> runtime;
    private final Loading<R> loading;
    private final Shard shard;
    private final Complaints complaints;
    private final LoadWaiters loadWaiters;
    private Loop.Timer timer;
    private long timerMs = Machine.NEVER;
    private Task afterLoad = () -> {};
    private boolean ended;
    private boolean hasFailed;
    private Task afterCommit = () -> {};

    /// Hears what could not be loaded.
    interface Complaints {
        void cannotLoad(Partition partition, RuntimeException why);
    }

    Hosted(
            Partition partition, M machine, RecordFormat<R> format, int commitTimeoutMs,
            Complaints complaints) {
        this.partition = partition;
        this.leaderEpoch = partition.leaderEpoch();
        this.shard = partition.shard();
        this.machine = machine;
        this.complaints = complaints;
        this.runtime = new Runtime<>(machine, new PartitionLog<>(partition, format), commitTimeoutMs);
        this.loading = new Loading<>(partition, format, runtime, this, this::loaded);
        this.loadWaiters = new LoadWaiters(shard.loop(), shard.clock());
    }

    /// Begins to load. What the machine is told without being asked comes before.
    ///
    /// @param offset of the first record that the machine lacks
    /// @param loadTimes gets the milliseconds that loading has taken
    void start(long offset, LongConsumer loadTimes) {
        long startedMs = shard.clock().nowMs();
        afterLoad = () -> loadTimes.accept(shard.clock().nowMs() - startedMs);
        partition.commitListener(this::committed);
        run(() -> loading.start(offset));
    }

    /// See [LoadWaiters#admit].
    void whenLoaded(Task request) {
        loadWaiters.admit(request);
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    boolean isActive() {
        return runtime.isActive();
    }

    /// Whether the partition could not be loaded so far.
    boolean hasFailed() {
        return hasFailed;
    }

    /// Whether we lead the partition no more, or in another epoch.
    boolean isEnded() {
        return ended;
    }

    M machine() {
        return machine;
    }

    /// The first offset that is not committed.
    long committedEnd() {
        return partition.log().highWatermark();
    }

    /// Runs `task` after each commit once the machine is loaded: perhaps from within a decision, so it asks
    /// nothing itself.
    void afterCommit(Task task) {
        afterCommit = task;
    }

    /// A marker was appended to the partition. While the machine is loading it will find it in the log.
    void marker(Transaction transaction, boolean committed, long offset) {
        if (ended || !runtime.isActive()) return;
        run(() -> {
            runtime.marker(transaction, committed, offset);
            setTimer();
        });
    }

    private void loaded(RuntimeException failure) {
        if (ended) return;
        if (failure != null) {
            if (!(failure instanceof DiskFault || failure instanceof Malformed)) throw failure;
            // The repair of a gap reports it, and usually ends within seconds.
            if (!hasFailed && partition.log().losses().firstGap() == null) complaints.cannotLoad(partition, failure);
            hasFailed = true;
            partition.log().health().loadFailure(failure.getMessage());
            loadWaiters.release();
            return;
        }
        hasFailed = false;
        partition.log().health().loadFailure(null);
        afterLoad.run();
        runtime.activate(partition.log().endOffset(), shard.clock().nowMs());
        committed(partition.log().highWatermark());
        loadWaiters.release();
    }

    private void committed(long highWatermark) {
        if (ended) return;
        run(() -> {
            runtime.committed(highWatermark);
            if (runtime.isActive()) afterCommit.run();
            setTimer();
        });
    }

    /// Asks the machine; the reply comes on this loop.
    <A> void ask(Reply<A> reply, Function<M, Function<PendingReply<A>, Decision<R, A>>> question) {
        var noted = new NotedReply<>(reply);
        try {
            runtime.ask(shard.clock().nowMs(), noted, question.apply(machine));
            setTimer();
        } catch (RuntimeException | Error bug) {
            failed(bug);
            if (!noted.isGiven) noted.refused(Refusal.NOT_LEADER);
        }
    }

    /// The runtime does not know the question that was being decided when a bug struck.
    private static final class NotedReply<A> implements Reply<A> {
        private final Reply<A> reply;
        private boolean isGiven;

        NotedReply(Reply<A> reply) {
            this.reply = reply;
        }

        @Override
        public void answer(A answer) {
            isGiven = true;
            reply.answer(answer);
        }

        @Override
        public void refused(Refusal why) {
            isGiven = true;
            reply.refused(why);
        }
    }

    @Override
    public void failed(Throwable bug) {
        shard.drop(partition, Containment.Part.COORDINATOR, bug);
        end();
    }

    private void setTimer() {
        long wantedMs = runtime.nextDeadlineMs();
        if (wantedMs == timerMs || ended) return;
        if (timer != null) timer.cancel();
        timer = null;
        timerMs = wantedMs;
        if (wantedMs == Machine.NEVER) return;
        timer = shard.loop().at(Clock.nanosPast(wantedMs), task(this::tick));
    }

    private void tick() {
        timer = null;
        timerMs = Machine.NEVER;
        if (ended) return;
        runtime.tick(shard.clock().nowMs());
        setTimer();
    }

    /// We lead no more, or the partition is gone.
    void end() {
        if (ended) return;
        ended = true;
        loading.stop();
        partition.log().health().loadFailure(null);
        if (timer != null) timer.cancel();
        partition.commitListener(null);
        runtime.fail(Refusal.NOT_LEADER);
        loadWaiters.release();
    }
}
