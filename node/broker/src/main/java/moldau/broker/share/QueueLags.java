package moldau.broker.share;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import moldau.base.Task;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.connection.Requester;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.state.cluster.ClusterDelta;
import moldau.state.share.JobTimes;
import moldau.state.share.QueueMemory;
import moldau.state.share.RecordTraits;
import moldau.state.share.Scheduling;
import moldau.state.share.SharePartitionKey;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.wire.Errors;

/// Counts the due jobs of share groups that have delays, in the partitions that one shard leads. On the shard's loop.
///
/// It goes by the share coordinator and the log, so it also works while no worker runs.
public final class QueueLags implements Component {
    /// The time limit for reading the log in one count. The next count continues from there.
    private static final long READING_MS = 1_000;
    private static final long UNUSED_MS = 300_000;

    private final Shard shard;
    private final ShareGroupConfigs configs;
    private final ShareStates states;
    private final QueueRoom room;
    private final GuardedJob job;
    private final Map<SharePartitionKey, Counter> counters = new LinkedHashMap<>();
    /// The queued counts. They run one at a time, because each holds a piece of a log in memory.
    private final ArrayDeque<Task> turns = new ArrayDeque<>();
    private long sweptMs;

    /// @param count null after an error, or if all unfinished jobs count as lag
    public record Answer(short error, JobTimes.Count count) {
        private static final Answer UNCOUNTED = new Answer(Errors.NONE, null);
        private static final Answer NOT_LEADER = new Answer(Errors.NOT_LEADER_OR_FOLLOWER, null);
    }

    /// When one of these changes, the jobs have to be read again.
    private record Basis(int leaderEpoch, int stateEpoch, Scheduling scheduling) {}

    public QueueLags(Shard shard, ShareGroupConfigs configs, ShareStates states, QueueRoom room) {
        this.shard = shard;
        this.configs = configs;
        this.states = states;
        this.room = room;
        this.job = new GuardedJob(shard, "lag of queues", this::stop, () -> {});
    }

    public void count(SharePartitionKey key, Consumer<Answer> answer) {
        if (shard.clock().nowMs() - sweptMs > UNUSED_MS) sweep();
        Partition partition = shard.partition(key.topicId(), key.partition());
        if (!configs.terms(key.group()).hasDelays()) {
            answer.accept(Answer.UNCOUNTED);
        } else if (!isReadable(partition) || job.isPaused()) {
            answer.accept(Answer.NOT_LEADER);
        } else {
            Counter counter = counters.computeIfAbsent(key, Counter::new);
            counter.waiting.add(answer);
            if (counter.waiting.size() == 1) job.run(() -> counter.begin(partition));
        }
    }

    private static boolean isReadable(Partition partition) {
        return partition != null && !partition.isGone() && partition.isLeader()
                && partition.leading().knowsHighWatermark();
    }

    /// The count of one share partition. Callers who ask while it runs share its result.
    private final class Counter implements JobScan.Visitor {
        final SharePartitionKey key;
        final List<Consumer<Answer>> waiting = new ArrayList<>();
        final QueueMemory.Account memory = room.lagMemory().open();
        Partition partition;
        Basis basis;
        JobTimes times;
        long beganMs;
        long wallMs;
        long end;
        int pieces;

        Counter(SharePartitionKey key) {
            this.key = key;
        }

        void begin(Partition led) {
            partition = led;
            beganMs = shard.clock().nowMs();
            // The end is taken before the state, so that jobs which come and are finished in between do not count.
            end = led.log().highWatermark();
            states.ask(new ShareStateRequest.Summarize(key, true), Requester.on(shard.loop(), job), state -> {
                if (isDropped()) return;
                if (state.isRefusal()) {
                    answer(new Answer(state.error(), null));
                } else if (state.progress().start() < 0 || state.roomBytes() == ShareStateResult.NO_BITMAPS) {
                    // A coordinator of Apache Kafka does not say which jobs are finished.
                    answer(Answer.UNCOUNTED);
                } else {
                    turns.add(() -> follow(state));
                    if (turns.size() == 1) turns.peek().run();
                }
            });
        }

        private void follow(ShareStateResult state) {
            if (!isReadable(partition)) {
                endTurn(Answer.NOT_LEADER);
                return;
            }
            Scheduling scheduling = configs.terms(key.group()).rules().scheduling();
            var now = new Basis(partition.leaderEpoch(), state.stateEpoch(), scheduling);
            if (!now.equals(basis)) times = new JobTimes(scheduling);
            basis = now;
            wallMs = shard.clock().wallMs();
            pieces = 0;
            long logStart = partition.log().earliestOffset();
            offLoop(() -> times.follow(state.progress(), logStart),
                    () -> new JobScan(partition, scheduling, end, job, this, this::count).from(0));
        }

        @Override
        public long nextWanted(long from) {
            return times.nextWanted(from);
        }

        @Override
        public boolean wantsAnotherPiece() {
            if (isDropped()) return false;
            memory.holds(times.heapBytes());
            return memory.hasPlenty() && (pieces++ == 0 || shard.clock().nowMs() - beganMs < READING_MS);
        }

        @Override
        public boolean visit(RecordTraits record, long timestampMs) {
            // One compressed batch can hold millions of records.
            if (times.heapBytes() > room.lagMemory().limitBytes() / 2) return false;
            times.add(record, timestampMs, wallMs);
            return true;
        }

        private void count(long readEnd) {
            var count = new JobTimes.Count[1];
            times.readUpTo(readEnd);
            offLoop(() -> count[0] = times.count(end, wallMs), () -> {
                memory.holds(times.heapBytes());
                endTurn(new Answer(Errors.NONE, count[0]));
            });
        }

        private void offLoop(Task work, Task then) {
            shard.work(partition).run(this, work::run, shard.loop(), job.done(failure -> {
                if (failure != null) throw failure;
                if (!isDropped()) then.run();
            }));
        }

        private void endTurn(Answer answer) {
            // Going through the loop keeps the stack flat when many turns end at once.
            shard.loop().insist(job.task(() -> {
                if (isDropped()) return;
                turns.remove();
                if (!turns.isEmpty()) turns.peek().run();
                answer(answer);
            }));
        }

        void answer(Answer answer) {
            List<Consumer<Answer>> all = List.copyOf(waiting);
            waiting.clear();
            if (answer.count == null) drop();
            all.forEach(each -> each.accept(answer));
        }

        boolean isDropped() {
            return counters.get(key) != this;
        }

        void drop() {
            counters.remove(key);
            memory.close();
        }
    }

    private void sweep() {
        sweptMs = shard.clock().nowMs();
        for (Counter each : List.copyOf(counters.values())) {
            boolean isUseless = !isReadable(each.partition) || sweptMs - each.beganMs > UNUSED_MS;
            if (isUseless && each.waiting.isEmpty()) each.drop();
        }
    }

    @Override
    public void applied(ClusterDelta delta) {
        sweep();
    }

    @Override
    public void stop() {
        turns.clear();
        for (Counter each : List.copyOf(counters.values())) each.answer(Answer.NOT_LEADER);
    }
}
