package moldau.streams.engine.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.StreamsSettings;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.Filling;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;

/// Fills the stores of one thread's tasks from their changelogs: those of tasks that are to run up to
/// the end, those of standby tasks for as long as they are here.
final class StoreRestorer implements AutoCloseable {
    /// How often it is asked how far changelogs are to be read: as often as the group commits, within these bounds.
    private static final long ASK_MS_MIN = 200;
    private static final long ASK_MS_MAX = 5_000;
    /// That a store of the program's own gets on standby between two notes of how far it is.
    private static final long CHECKPOINT_RECORDS = 100_000;
    private static final long FEW_RECORDS = 500;

    private final Application application;
    private final TaskConsumer consumer;
    private final String thread;
    private final StateRestoreListener listener;
    private final StandbyUpdateListener standbyListener;
    private final RestoreProgress progress;
    private final ThreadMeters meters;
    private final long lagAcceptable;
    private final Map<TopicPartition, Replay> replays = new TreeMap<>();
    /// The next offset of each changelog, for other threads.
    private final Map<TopicPartition, Long> applied = new ConcurrentHashMap<>();
    /// Whether standby tasks came that had much to read.
    private boolean isCatchingUp;
    private long askAtMs;

    StoreRestorer(Application application, TaskConsumer consumer, String thread, ThreadMeters meters) {
        this.meters = meters;
        this.application = application;
        this.consumer = consumer;
        this.thread = thread;
        this.lagAcceptable = application.config().settings().get(StreamsSettings.ACCEPTABLE_RECOVERY_LAG);
        this.listener = application.hooks().restoreListener();
        this.standbyListener = application.hooks().standbyListener();
        this.progress = new RestoreProgress(thread, application.world().clock());
    }

    /// Begins with tasks whose stores are open. If the cluster does not answer, nothing has changed.
    ///
    /// @param committed offsets of the group, for changelogs that are inputs
    /// @return tasks whose stores are not of their changelogs: they have to begin with empty ones
    Set<TaskId> begin(Collection<HeldTask> tasks, Map<TopicPartition, Groups.Committed> committed) {
        Map<TopicPartition, StreamTask.ChangelogState> logs = new TreeMap<>();
        Map<TopicPartition, HeldTask> owners = new TreeMap<>();
        for (HeldTask held : tasks) {
            for (StreamTask.ChangelogState each : held.task.changelogs()) {
                // A task that reads a larger topic beside this one may have no partition of it.
                if (each.isSource() && !held.task.inputs().contains(each.changelog())) continue;
                logs.put(each.changelog(), each);
                owners.put(each.changelog(), held);
            }
        }
        if (logs.isEmpty()) return Set.of();
        Map<TopicPartition, Long> starts = application.admin().offsets(logs.keySet(), Admin.EARLIEST);
        Map<TopicPartition, Long> ends = application.admin().offsets(logs.keySet(), Admin.LATEST);
        Set<TaskId> strange = new TreeSet<>();
        logs.forEach((changelog, log) -> {
            long first = starts.get(changelog);
            long next = log.lastOffset() < 0 ? first : log.lastOffset() + 1;
            if (next < first || next > ends.get(changelog)) strange.add(owners.get(changelog).id);
        });
        logs.keySet().removeIf(each -> strange.contains(owners.get(each).id));
        ExpiredWindows expired = new ExpiredWindows(application);
        logs.forEach((changelog, log) ->
                expired.consider(owners.get(changelog).task, log, starts.get(changelog), ends.get(changelog)));
        starts.putAll(expired.skip(thread));
        logs.forEach((changelog, log) -> {
            HeldTask held = owners.get(changelog);
            long next = log.lastOffset() < 0 ? starts.get(changelog) : log.lastOffset() + 1;
            long end = held.stage == HeldTask.Stage.STANDBY ? Replay.NEVER : ends.get(changelog);
            if (log.isSource()) end = Math.min(ends.get(changelog), StateChecks.next(committed, changelog));
            Replay before = replays.put(changelog, new Replay(held, log, next, end));
            assert before == null : changelog + " is read for two stores";
            applied.put(changelog, next);
        });
        consumer.assign(replays.keySet());
        consumer.resume(logs.keySet());
        for (TopicPartition each : logs.keySet()) {
            Replay replay = replays.get(each);
            if (logs.get(each).lastOffset() < 0) consumer.seek(each, replay.next);
            else consumer.seek(each, replay.held.epochs.position(each, replay.next));
            if (replay.isStandby) standbyListener.onUpdateStart(each, replay.store, replay.next);
            else listener.onRestoreStart(each, replay.store, replay.next, Math.max(replay.next, replay.end));
            isCatchingUp |= replay.isStandby;
        }
        return strange;
    }

    private void askInTime() {
        long nowMs = application.world().clock().nowMs();
        if (nowMs < askAtMs) return;
        askAtMs = nowMs + Math.clamp(application.config().commitIntervalMs(), ASK_MS_MIN, ASK_MS_MAX);
        followCommits();
        followEnds();
    }

    /// A changelog that was cut since its end was looked up may never reach that end again.
    private void followEnds() {
        List<TopicPartition> stalled = replays.values().stream()
                .filter(each -> !each.isStandby && !each.isDone() && consumer.lag(each.changelog) == 0)
                .map(each -> each.changelog).toList();
        if (stalled.isEmpty()) return;
        application.admin().offsets(stalled, Admin.LATEST).forEach((changelog, end) -> {
            Replay replay = replays.get(changelog);
            replay.held.isAheadOfLog |= end < replay.next;
            replay.end = Math.min(replay.end, end);
        });
    }

    /// A store whose changelog is an input has no more of it than the group has committed, also on standby.
    private void followCommits() {
        List<Replay> bounded = replays.values().stream().filter(each -> each.isSource && each.isStandby).toList();
        if (bounded.isEmpty()) return;
        Map<TopicPartition, Groups.Committed> committed = application.admin().groups().committed(application.id());
        for (Replay each : bounded) {
            each.end = Math.max(each.end, StateChecks.next(committed, each.changelog));
            if (!each.isDone()) consumer.resume(List.of(each.changelog));
        }
    }

    private List<Replay> of(HeldTask held) {
        return replays.values().stream().filter(each -> each.held == held).toList();
    }

    /// How far the stores of a task are; null if that is not known yet.
    Filling filling(HeldTask held) {
        long left = 0;
        long all = 0;
        for (Replay each : of(held)) {
            long lag = lag(each);
            if (lag < 0) return null;
            left += lag;
            all += Math.max(0, each.next + lag - each.begunAt);
        }
        return new Filling(left, all, false, held.pace.leftMs(left, application.world().clock().nowMs()));
    }

    /// Offsets still to be read; -1 if that is not known.
    private long lag(Replay replay) {
        return replay.end == Replay.NEVER ? consumer.lag(replay.changelog) : Math.max(0, replay.end - replay.next);
    }

    private boolean keepsUp(Replay replay) {
        long lag = lag(replay);
        return lag >= 0 && lag <= lagAcceptable;
    }

    /// The standby tasks that could run here now. Of the others [#hasCaughtUp] tells when they could.
    Set<TaskId> ready() {
        Set<TaskId> ready = new TreeSet<>();
        Set<TaskId> behind = new TreeSet<>();
        for (Replay each : replays.values()) if (each.isStandby) (keepsUp(each) ? ready : behind).add(each.held.id);
        ready.removeAll(behind);
        isCatchingUp |= !behind.isEmpty();
        return ready;
    }

    /// Whether standby tasks are known to have much to read.
    boolean isBehind() {
        for (Replay each : replays.values()) if (each.isStandby && lag(each) > lagAcceptable) return true;
        return false;
    }

    /// Whether one of these standby tasks would have more than a moment's reading to do if it were to run now.
    boolean isBehind(Set<TaskId> coming) {
        for (Replay each : replays.values()) {
            if (each.isStandby && coming.contains(each.held.id) && lag(each) > FEW_RECORDS) return true;
        }
        return false;
    }

    /// Whether a task that is to run has no more left to read than one that was handed over.
    boolean hasTail() {
        for (Replay each : replays.values()) if (!each.isStandby && !each.isDone() && keepsUp(each)) return true;
        return false;
    }

    /// How far the changelogs have been read that are being read now. Any thread may ask.
    Map<TopicPartition, Long> applied() {
        return applied;
    }

    /// Whether the stores of standby tasks have come up to date since this was asked last: now their tasks
    /// could run here.
    boolean hasCaughtUp() {
        if (!isCatchingUp || !replays.values().stream().allMatch(each -> !each.isStandby || keepsUp(each))) {
            return false;
        }
        isCatchingUp = false;
        return true;
    }

    /// Whether the stores of a task that is to run are complete.
    boolean isComplete(HeldTask held) {
        return !held.isAheadOfLog && of(held).stream().allMatch(Replay::isDone);
    }

    /// Reads on for a while.
    ///
    /// @return whether records came
    boolean step(Duration timeout) {
        if (replays.isEmpty()) return false;
        askInTime();
        long fromNanos = application.world().clock().nowNanos();
        List<PolledRecords> came = consumer.poll(timeout);
        meters.polledChangelogs(application.world().clock().nowNanos() - fromNanos);
        // The consumer has moved past all that came, so a failure of one store must not cost the others their records.
        Cleanup applying = new Cleanup();
        for (PolledRecords each : came) applying.run(() -> apply(replays.get(each.partition()), each.records()));
        applying.rethrow();
        for (Replay each : replays.values()) {
            boolean isEndless = each.isStandby && !each.isSource;
            // Without a lag the position may have to be looked up first.
            if (isEndless && consumer.lag(each.changelog) < 0) continue;
            long position = consumer.position(each.changelog);
            each.held.isAheadOfLog |= position < each.next;
            each.held.age.read(each.changelog, position);
            // Gaps at the end, such as markers of transactions, are passed over without records.
            if (!isEndless) each.next = Math.max(each.next, Math.min(each.end, position));
        }
        progress.told(replays.values());
        return !came.isEmpty();
    }

    private void apply(Replay replay, List<ConsumerRecord<byte[], byte[]>> records) {
        // The consumer goes back where a log was cut. What the store has of the lost records cannot be taken out.
        replay.held.isAheadOfLog |= records.getFirst().offset() < replay.next;
        if (replay.held.isAheadOfLog) return;
        List<ConsumerRecord<byte[], byte[]>> due = records;
        if (records.getLast().offset() >= replay.end) {
            due = new ArrayList<>();
            for (var each : records) if (each.offset() < replay.end) due.add(each);
            // The rest is read again when it may be.
            consumer.seek(replay.changelog, Math.max(replay.end, replay.next));
            consumer.pause(List.of(replay.changelog));
        }
        if (due.isEmpty()) return;
        assert !replay.held.isRunning() : "task " + replay.held.id + " is restored while it runs";
        replay.held.epochs.advance(replay.changelog, due.getLast());
        // An input may have records without keys, which its table has passed over.
        replay.held.task.restore(replay.store, due.stream().filter(each -> each.key() != null).toList());
        replay.next = due.getLast().offset() + 1;
        boolean isNoteDue = replay.count / CHECKPOINT_RECORDS != (replay.count + due.size()) / CHECKPOINT_RECORDS;
        replay.count += due.size();
        applied.put(replay.changelog, replay.next);
        if (replay.isStandby) {
            if (isNoteDue) replay.held.task.checkpoint();
            standbyListener.onBatchLoaded(
                    replay.changelog, replay.store, replay.held.id, replay.next - 1, due.size(), endKnown(replay));
        } else {
            listener.onBatchRestored(replay.changelog, replay.store, replay.next - 1, due.size());
        }
    }

    private long endKnown(Replay replay) {
        return replay.next + Math.max(0, consumer.lag(replay.changelog));
    }

    /// Stops reading for a task: it is to run, to change its role, or to go.
    ///
    /// @param reason what those are told who listen to standby tasks
    void leave(HeldTask held, StandbyUpdateListener.SuspendReason reason) {
        List<Replay> its = of(held);
        if (its.isEmpty()) return;
        for (Replay each : its) replays.remove(each.changelog);
        try {
            for (Replay each : its) {
                if (each.isStandby) {
                    standbyListener.onUpdateSuspended(
                            each.changelog, each.store, each.next - 1, endKnown(each), reason);
                } else if (each.isDone()) {
                    listener.onRestoreEnd(each.changelog, each.store, each.count);
                } else {
                    listener.onRestoreSuspended(each.changelog, each.store, each.count);
                }
            }
        } finally {
            for (Replay each : its) applied.remove(each.changelog);
            consumer.assign(replays.keySet());
        }
    }

    Map<MetricName, ? extends Metric> metrics() {
        return consumer.metrics();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
