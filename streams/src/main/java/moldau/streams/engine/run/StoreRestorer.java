package moldau.streams.engine.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.Admin;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.engine.task.Filling;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.TaskId;

/// Fills the stores of one thread's tasks from their changelogs: those of tasks that are to run up to
/// the end, those of standby tasks for as long as they are here.
final class StoreRestorer implements AutoCloseable {
    private final Application application;
    private final Consumer consumer;
    private final StateRestoreListener listener;
    private final RestoreProgress progress;
    private final Map<TopicPartition, Replay> replays = new TreeMap<>();
    /// The next offset of each changelog, for other threads.
    private final Map<TopicPartition, Long> applied = new ConcurrentHashMap<>();
    /// Whether standby tasks came that had much to read.
    private boolean isCatchingUp;

    StoreRestorer(Application application, Consumer consumer, StateRestoreListener listener, String thread) {
        this.application = application;
        this.consumer = consumer;
        this.listener = listener;
        this.progress = new RestoreProgress(thread, application.world().clock());
    }

    /// Begins with tasks whose stores are open.
    ///
    /// @param committed offsets of the group, for changelogs that are inputs
    /// @return tasks whose stores are not of their changelogs: they have to begin with empty ones
    Set<TaskId> begin(Collection<HeldTask> tasks, Map<TopicPartition, Long> committed) {
        Map<TopicPartition, StreamTask.ChangelogState> logs = new TreeMap<>();
        Map<TopicPartition, HeldTask> owners = new TreeMap<>();
        for (HeldTask held : tasks) {
            for (StreamTask.ChangelogState each : held.task.changelogs()) {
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
        logs.forEach((changelog, log) -> {
            HeldTask held = owners.get(changelog);
            long next = log.lastOffset() < 0 ? starts.get(changelog) : log.lastOffset() + 1;
            long end = log.isSource() ? committed.getOrDefault(changelog, 0L) : ends.get(changelog);
            boolean follows = held.stage == HeldTask.Stage.STANDBY;
            Replay replay = new Replay(held, log, next, follows && !log.isSource() ? Replay.NEVER : end);
            replays.put(changelog, replay);
            applied.put(changelog, next);
            isCatchingUp |= follows;
            if (!follows) listener.onRestoreStart(changelog, replay.store, next, end);
        });
        consumer.assign(replays.keySet());
        logs.keySet().forEach(each -> consumer.seek(each, replays.get(each).next));
        return strange;
    }

    /// A standby task is to run: its stores are filled up to what is the end now.
    void promote(HeldTask held, Map<TopicPartition, Long> committed) {
        List<Replay> its = of(held);
        Set<TopicPartition> changelogs = new HashSet<>();
        for (Replay each : its) changelogs.add(each.changelog);
        if (changelogs.isEmpty()) return;
        Map<TopicPartition, Long> ends = application.admin().offsets(changelogs, Admin.LATEST);
        for (Replay each : its) {
            // What came while it was on standby kept nobody waiting.
            each.count = 0;
            each.end = each.isSource ? committed.getOrDefault(each.changelog, 0L) : ends.get(each.changelog);
            listener.onRestoreStart(each.changelog, each.store, each.next, each.end);
        }
    }

    /// What is committed may be applied by standby tasks, too.
    void committed(Map<TopicPartition, Long> offsets) {
        for (Replay each : replays.values()) {
            if (each.isSource && each.held.stage == HeldTask.Stage.STANDBY) {
                each.end = Math.max(each.end, offsets.getOrDefault(each.changelog, 0L));
            }
        }
    }

    private List<Replay> of(HeldTask held) {
        return replays.values().stream().filter(each -> each.held == held).toList();
    }

    /// How many records of its changelogs a task's stores have; for the group's leader.
    long offsetSum(HeldTask held) {
        long sum = 0;
        for (Replay each : of(held)) sum += each.next;
        return sum;
    }

    /// How far the stores of a task are that is to run.
    Filling filling(HeldTask held) {
        long left = 0;
        long all = 0;
        for (Replay each : of(held)) {
            left += Math.max(0, each.end - each.next);
            all += each.end - each.begunAt;
        }
        return new Filling(left, all);
    }

    /// How far the changelogs have been read that are being read now. Any thread may ask.
    Map<TopicPartition, Long> applied() {
        return applied;
    }

    /// Whether the stores of standby tasks have come up to date since this was asked last: now their tasks
    /// could run here.
    boolean hasCaughtUp(long lagAcceptable) {
        if (!isCatchingUp) return false;
        for (Replay each : replays.values()) {
            if (each.held.stage != HeldTask.Stage.STANDBY || each.isSource) continue;
            long lag = consumer.lag(each.changelog);
            if (lag < 0 || lag > lagAcceptable) return false;
        }
        isCatchingUp = false;
        return true;
    }

    /// Whether a task that is to run waits for its stores.
    boolean isUrgent() {
        for (Replay each : replays.values()) if (each.held.stage == HeldTask.Stage.RESTORING) return true;
        return false;
    }

    /// Reads on for a while.
    ///
    /// @return tasks whose stores are complete; they are not followed any more
    List<HeldTask> step(Duration timeout) {
        if (replays.isEmpty()) return List.of();
        for (PolledRecords each : PolledRecords.of(consumer.poll(timeout))) {
            apply(replays.get(each.partition()), each.records());
        }
        Set<HeldTask> open = new HashSet<>();
        Set<HeldTask> done = new HashSet<>();
        for (Replay each : replays.values()) {
            if (each.held.stage != HeldTask.Stage.RESTORING) continue;
            // Gaps at the end, such as markers of transactions, are passed over without records.
            each.next = Math.max(each.next, consumer.position(each.changelog));
            (each.isDone() ? done : open).add(each.held);
        }
        done.removeAll(open);
        for (HeldTask each : done) leave(each);
        progress.told(replays.values());
        return List.copyOf(done);
    }

    private void apply(Replay replay, List<ConsumerRecord<byte[], byte[]>> records) {
        List<ConsumerRecord<byte[], byte[]>> due = records;
        if (records.getLast().offset() >= replay.end) {
            due = new ArrayList<>();
            for (var each : records) if (each.offset() < replay.end) due.add(each);
            // The rest is read again when it may be.
            consumer.seek(replay.changelog, Math.max(replay.end, replay.next));
        }
        if (due.isEmpty()) return;
        replay.held.task.restore(replay.store, due);
        replay.next = due.getLast().offset() + 1;
        replay.count += due.size();
        applied.put(replay.changelog, replay.next);
        if (replay.held.stage == HeldTask.Stage.RESTORING) {
            listener.onBatchRestored(replay.changelog, replay.store, replay.next - 1, due.size());
        }
    }

    /// The task runs, or is not here any more.
    void leave(HeldTask held) {
        for (Replay each : of(held)) {
            replays.remove(each.changelog);
            applied.remove(each.changelog);
            if (held.stage != HeldTask.Stage.RESTORING) continue;
            if (each.isDone()) listener.onRestoreEnd(each.changelog, each.store, each.count);
            else listener.onRestoreSuspended(each.changelog, each.store, each.count);
        }
        consumer.assign(replays.keySet());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
