package moldau.streams.engine.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.TopicPartition;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.Committed;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.RestoreStatus;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.processor.StandbyUpdateListener;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;

/// Restores the stores of one thread's tasks from their changelogs: up to the end offset for active tasks, and
/// continuously for standby tasks.
final class StoreRestorer implements AutoCloseable {
    /// The offsets up to which changelogs are read are refreshed once per commit interval, clamped to these bounds.
    private static final long REFRESH_MS_MIN = 200;
    private static final long REFRESH_MS_MAX = 5_000;
    /// How many records a standby store receives between checkpoints, which custom stores need.
    private static final long CHECKPOINT_RECORDS = 100_000;
    private static final long FEW_RECORDS = 500;
    /// A custom store may be slow, so it gets its records in pieces. What is left after this time is fetched again,
    /// because the thread's running tasks have to commit.
    private static final long STEP_MS = 1_000;
    private static final int PIECE_RECORDS = 500;
    /// A restore that outlasts the tombstones of its changelog this often in a row will never be in time.
    private static final int OUTLASTED_MAX = 3;

    private final Application application;
    private final TaskConsumer consumer;
    private final String thread;
    private final StateRestoreListener listener;
    private final StandbyUpdateListener standbyListener;
    private final RestoreProgress progress;
    private final TombstoneWatch tombstones;
    private final ThreadMeters meters;
    private final long lagAcceptable;
    private final Map<TopicPartition, ChangelogRestore> replays = new TreeMap<>();
    /// The next offset of each changelog, for other threads.
    private final Map<TopicPartition, Long> applied = new ConcurrentHashMap<>();
    /// How often the store of each changelog was found outdated since it was last current.
    private final Map<TopicPartition, Integer> outlasted = new HashMap<>();
    /// Whether standby tasks were added or found lagging, and have not yet been reported as caught up.
    private boolean isCatchingUp;
    private long nextRefreshMs;

    StoreRestorer(Application application, TaskConsumer consumer, String thread, ThreadMeters meters) {
        this.meters = meters;
        this.application = application;
        this.consumer = consumer;
        this.thread = thread;
        this.tombstones = new TombstoneWatch(application);
        this.lagAcceptable = application.settings().get(StreamsSettings.ACCEPTABLE_RECOVERY_LAG);
        this.listener = application.hooks().restoreListener();
        this.standbyListener = application.hooks().standbyListener();
        this.progress = new RestoreProgress(thread, application.world().clock());
    }

    /// Starts restoring tasks whose stores are open. If the cluster is unreachable, this throws and changes nothing.
    ///
    /// @param committed the group's offsets, for changelogs that are source topics
    /// @return the tasks whose store offsets are out of range, and which must be rebuilt from empty stores
    Set<TaskId> begin(Collection<HeldTask> tasks, Map<TopicPartition, Committed> committed) {
        Map<TopicPartition, StreamTask.ChangelogState> logs = new TreeMap<>();
        Map<TopicPartition, HeldTask> owners = new TreeMap<>();
        for (HeldTask held : tasks) {
            for (StreamTask.ChangelogState each : held.task.changelogs()) {
                // If another input topic has more partitions, this task may have no partition of the source topic.
                if (each.isSource() && !held.task.inputs().contains(each.changelog())) continue;
                logs.put(each.changelog(), each);
                owners.put(each.changelog(), held);
            }
        }
        if (logs.isEmpty()) return Set.of();
        Map<TopicPartition, Long> starts = application.admin().offsets().at(logs.keySet(), AdminOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = application.admin().offsets().at(logs.keySet(), AdminOffsets.LATEST);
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
            long end = held.stage == HeldTask.Stage.STANDBY ? ChangelogRestore.NEVER : ends.get(changelog);
            if (log.isSource()) end = Math.min(ends.get(changelog), StateChecks.next(committed, changelog));
            ChangelogRestore before = replays.put(changelog, new ChangelogRestore(held, log, next, end));
            assert before == null : changelog + " is read for two stores";
            applied.put(changelog, next);
            long nowMs = application.world().clock().wallMs();
            // The last offset may be a transaction's marker.
            boolean isBehind = log.lastOffset() >= 0 && next + 1 < Math.min(end, ends.get(changelog));
            tombstones.watch(changelog,
                    new ReaderAge(next, isBehind ? held.age.currentMs(nowMs) : nowMs, log.lastOffset() < 0));
        });
        consumer.assign(replays.keySet());
        consumer.resume(logs.keySet());
        for (TopicPartition each : logs.keySet()) {
            ChangelogRestore replay = replays.get(each);
            if (logs.get(each).lastOffset() < 0) consumer.seek(each, replay.next);
            else consumer.seek(each, replay.held.epochs.position(each, replay.next));
            if (replay.isStandby) standbyListener.onUpdateStart(each, replay.store, replay.next);
            else listener.onRestoreStart(each, replay.store, replay.next, Math.max(replay.next, replay.end));
            isCatchingUp |= replay.isStandby;
        }
        return strange;
    }

    private void maybeRefreshOffsets() {
        long nowMs = application.world().clock().nowMs();
        if (nowMs < nextRefreshMs) return;
        nextRefreshMs = nowMs + Math.clamp(application.config().commitIntervalMs(), REFRESH_MS_MIN, REFRESH_MS_MAX);
        followCommits();
        followEnds();
    }

    /// Refreshes the end offsets of stalled restorations, because a truncated changelog may never reach its old end.
    private void followEnds() {
        List<TopicPartition> stalled = replays.values().stream()
                .filter(each -> !each.isStandby && !each.isDone() && consumer.lag(each.changelog) == 0)
                .map(each -> each.changelog).toList();
        if (stalled.isEmpty()) return;
        application.admin().offsets().at(stalled, AdminOffsets.LATEST).forEach((changelog, end) -> {
            ChangelogRestore replay = replays.get(changelog);
            replay.held.isAheadOfLog |= end < replay.next;
            replay.end = Math.min(replay.end, end);
        });
    }

    /// Advances the limit of standby stores whose changelog is a source topic. They must not pass the committed offset.
    private void followCommits() {
        List<ChangelogRestore> bounded =
                replays.values().stream().filter(each -> each.isSource && each.isStandby).toList();
        if (bounded.isEmpty()) return;
        Map<TopicPartition, Committed> committed = application.admin().groupOffsets().committed(application.id());
        for (ChangelogRestore each : bounded) {
            each.end = Math.max(each.end, StateChecks.next(committed, each.changelog));
            if (!each.isDone()) consumer.resume(List.of(each.changelog));
        }
    }

    private List<ChangelogRestore> of(HeldTask held) {
        return replays.values().stream().filter(each -> each.held == held).toList();
    }

    /// Returns a task's restore progress, or null if it is not known yet.
    RestoreStatus filling(HeldTask held) {
        long left = 0;
        long all = 0;
        for (ChangelogRestore each : of(held)) {
            long lag = lag(each);
            if (lag < 0) return null;
            left += lag;
            all += Math.max(0, each.next + lag - each.begunAt);
        }
        return new RestoreStatus(left, all, false, held.pace.leftMs(left, application.world().clock().nowMs()));
    }

    /// Offsets still to be read; -1 if that is not known.
    private long lag(ChangelogRestore replay) {
        return replay.end == ChangelogRestore.NEVER ? consumer.lag(replay.changelog)
                : Math.max(0, replay.end - replay.next);
    }

    private boolean keepsUp(ChangelogRestore replay) {
        long lag = lag(replay);
        return lag >= 0 && lag <= lagAcceptable;
    }

    /// Returns the standby tasks within `acceptable.recovery.lag`. [#hasCaughtUp] later reports when the rest are too.
    Set<TaskId> ready() {
        Set<TaskId> ready = new TreeSet<>();
        Set<TaskId> behind = new TreeSet<>();
        for (ChangelogRestore each : replays.values()) {
            if (each.isStandby) (keepsUp(each) ? ready : behind).add(each.held.id);
        }
        ready.removeAll(behind);
        isCatchingUp |= !behind.isEmpty();
        return ready;
    }

    /// Whether any standby store is known to lag by more than `acceptable.recovery.lag`.
    boolean isBehind() {
        for (ChangelogRestore each : replays.values()) if (each.isStandby && lag(each) > lagAcceptable) return true;
        return false;
    }

    /// Whether any of these standby tasks lags by more than a few hundred records.
    boolean isBehind(Set<TaskId> coming) {
        for (ChangelogRestore each : replays.values()) {
            if (each.isStandby && coming.contains(each.held.id) && lag(each) > FEW_RECORDS) return true;
        }
        return false;
    }

    /// Whether an active task's store is almost restored: unfinished, but within `acceptable.recovery.lag`.
    boolean hasTail() {
        for (ChangelogRestore each : replays.values()) {
            if (!each.isStandby && !each.isDone() && keepsUp(each)) return true;
        }
        return false;
    }

    /// Returns the next offset of each changelog that is being read. Callable from any thread.
    Map<TopicPartition, Long> applied() {
        return applied;
    }

    /// Returns true once each time that all standby tasks have caught up, so that they could become active.
    boolean hasCaughtUp() {
        if (!isCatchingUp || !replays.values().stream().allMatch(each -> !each.isStandby || keepsUp(each))) {
            return false;
        }
        isCatchingUp = false;
        return true;
    }

    /// Whether all stores of an active task are fully restored.
    boolean isComplete(HeldTask held) {
        return !held.isAheadOfLog && !held.isOutdated
                && of(held).stream().allMatch(each -> each.isDone() && !tombstones.isInDoubt(each.changelog));
    }

    /// Polls the changelogs once and applies the records.
    ///
    /// @return whether the poll returned records
    boolean step(Duration timeout) {
        if (replays.isEmpty()) return false;
        maybeRefreshOffsets();
        long fromNanos = application.world().clock().nowNanos();
        List<PolledRecords> came = consumer.poll(timeout);
        meters.polledChangelogs(application.world().clock().nowNanos() - fromNanos);
        // The consumer's position is past all polled records, so if one store fails, the others must still get theirs.
        Cleanup applying = new Cleanup();
        long untilMs = application.world().clock().nowMs() + STEP_MS;
        for (PolledRecords each : came) {
            applying.run(() -> apply(replays.get(each.partition()), each.records(), untilMs));
        }
        applying.rethrow();
        for (ChangelogRestore each : replays.values()) {
            boolean isEndless = each.isStandby && !each.isSource;
            // While the lag is unknown, position() could block on an offset lookup.
            if (isEndless && consumer.lag(each.changelog) < 0) continue;
            long position = consumer.position(each.changelog);
            each.held.isAheadOfLog |= position < each.next;
            tombstones.read(each.changelog, position, each.count - each.watchedCount);
            each.watchedCount = each.count;
            if (!tombstones.isInDoubt(each.changelog)) each.held.age.read(each.changelog, position);
            // Use the consumer's position, because trailing offsets such as transaction markers yield no records.
            if (!isEndless) each.next = Math.max(each.next, Math.min(each.end, position));
        }
        noteAges(replays.values());
        for (TopicPartition each : tombstones.takeOutdated()) {
            ChangelogRestore replay = replays.get(each);
            replay.held.isOutdated = true;
            StateChecks.distrust(replay.held, replay.store, each, "it was behind for longer than delete.retention.ms,"
                    + " so compaction may have removed tombstones that it has not seen");
            // A standby task keeps trying, because the instance works without it.
            if (!replay.isStandby && outlasted.merge(each, 1, Integer::sum) >= OUTLASTED_MAX) {
                throw new ProcessorStateException("Store " + replay.store + " cannot be restored within"
                        + " delete.retention.ms of " + each.topic() + ", so it could keep keys that were deleted. Raise"
                        + " that setting of the topic above the time that a restore takes, and allow DescribeConfigs.");
            }
        }
        outlasted.keySet().removeIf(each -> replays.get(each) instanceof ChangelogRestore replay
                && !replay.held.isOutdated && lag(replay) == 0);
        progress.told(replays.values());
        return !came.isEmpty();
    }

    /// Gives each task the age of its oldest store, which counts when the task is next opened.
    private void noteAges(Collection<ChangelogRestore> restores) {
        Map<HeldTask, Long> oldest = new HashMap<>();
        for (ChangelogRestore each : restores) oldest.merge(each.held, tombstones.currentMs(each.changelog), Math::min);
        long nowMs = application.world().clock().wallMs();
        oldest.forEach((held, currentMs) -> held.age.follows(currentMs, nowMs));
    }

    private void apply(ChangelogRestore replay, List<ConsumerRecord<byte[], byte[]>> records, long untilMs) {
        // The consumer rewinds after a log truncation. The lost records cannot be removed from the store.
        replay.held.isAheadOfLog |= records.getFirst().offset() < replay.next;
        if (replay.held.isAheadOfLog) return;
        List<ConsumerRecord<byte[], byte[]>> due = records;
        if (records.getLast().offset() >= replay.end) {
            due = new ArrayList<>();
            for (var each : records) if (each.offset() < replay.end) due.add(each);
            // Records beyond the limit are fetched again when the limit has advanced.
            consumer.seek(replay.changelog, Math.max(replay.end, replay.next));
            consumer.pause(List.of(replay.changelog));
        }
        if (due.isEmpty()) return;
        assert !replay.held.isRunning() : "task " + replay.held.id + " is restored while it runs";
        int restored = restore(replay, due, untilMs);
        if (restored < due.size()) {
            due = due.subList(0, restored);
            consumer.seek(replay.changelog,
                    new OffsetAndMetadata(due.getLast().offset() + 1, due.getLast().leaderEpoch(), ""));
            consumer.resume(List.of(replay.changelog));
        }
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

    /// @return how many of the records the store has got, which is at least one
    private int restore(ChangelogRestore replay, List<ConsumerRecord<byte[], byte[]>> records, long untilMs) {
        int pieceSize = replay.held.task.files().containsKey(replay.store) ? records.size() : PIECE_RECORDS;
        int done = 0;
        do {
            var piece = records.subList(done, Math.min(records.size(), done + pieceSize));
            replay.held.epochs.advance(replay.changelog, piece.getLast());
            // A source topic that serves as the changelog may have records without keys, which the table has skipped.
            replay.held.task.restore(replay.store, piece.stream().filter(each -> each.key() != null).toList());
            done += piece.size();
        } while (done < records.size() && application.world().clock().nowMs() < untilMs);
        return done;
    }

    private long endKnown(ChangelogRestore replay) {
        return replay.next + Math.max(0, consumer.lag(replay.changelog));
    }

    /// Stops reading a task's changelogs, because the task starts running, changes its role or closes.
    ///
    /// @param reason passed to the standby update listener
    void leave(HeldTask held, StandbyUpdateListener.SuspendReason reason) {
        List<ChangelogRestore> its = of(held);
        if (its.isEmpty()) return;
        noteAges(its);
        for (ChangelogRestore each : its) {
            replays.remove(each.changelog);
            tombstones.forget(each.changelog);
        }
        try {
            for (ChangelogRestore each : its) {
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
            for (ChangelogRestore each : its) applied.remove(each.changelog);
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
