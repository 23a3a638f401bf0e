package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.consumer.InvalidOffsetException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.Committed;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.run.HeldTask.Stage;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.RemainingTime;
import moldau.streams.engine.task.RestoreStatus;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.engine.task.TaskEnvironment;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.processor.StandbyUpdateListener.SuspendReason;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the tasks of one stream thread, from assignment to revocation.
///
/// An assignment is applied in two steps. [#assign] releases revoked tasks immediately, without contacting the cluster.
/// [#open] opens the new ones; it may have to wait for another thread or the cluster, and is repeated until it is done.
final class Tasks {
    private static final Logger LOG = LoggerFactory.getLogger(Tasks.class);
    /// After this time, further tasks are opened or started by a later call, so that the running ones can commit.
    private static final long SLICE_MS = 500;

    private final Application application;
    private final TaskConsumer consumer;
    private final RecordSender sender;
    private final StoreRestorer restorer;
    private final InputStart inputStart;
    private final StateChecks checks;
    private final ChangelogWatch changelogWatch;
    private final ChangelogRepairs repairs;
    private final Rebuilds rebuilds = new Rebuilds();
    private final TaskEnvironment around;
    private final ThreadMeters meters;
    private final Map<TaskId, HeldTask> held = new TreeMap<>();
    private final Map<TopicPartition, HeldTask> readers = new HashMap<>();
    /// The assigned active and standby tasks, with their input partitions.
    private Map<TaskId, Set<TopicPartition>> active = Map.of();
    private Map<TaskId, Set<TopicPartition>> standby = Map.of();
    /// Whether [#open] has something to do.
    private boolean isWaiting;
    /// The tasks that are waiting for a snapshot.
    private final Set<TaskId> fetching = new HashSet<>();
    private volatile List<OpenTask> shown = List.of();

    /// @param around the environment that the thread's tasks share; each task gets its own output
    Tasks(Application application, TaskConsumer consumer, RecordSender sender, StoreRestorer restorer,
            TaskEnvironment around, ThreadMeters meters) {
        this.application = application;
        this.consumer = consumer;
        this.sender = sender;
        this.restorer = restorer;
        this.inputStart = new InputStart(application, consumer);
        this.checks = new StateChecks(application);
        this.changelogWatch = new ChangelogWatch(application, this::repair);
        this.repairs = new ChangelogRepairs(application);
        this.around = around;
        this.meters = meters;
    }

    Collection<HeldTask> all() {
        return held.values();
    }

    /// The task that reads a partition; null if none runs.
    HeldTask reader(TopicPartition partition) {
        return readers.get(partition);
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /// Whether tasks are waiting to be opened, not counting standby tasks that wait for a snapshot. That can take long,
    /// and does not delay processing.
    boolean isWaitingToRun() {
        return isWaiting && (fetching.isEmpty() || !held.keySet().containsAll(active.keySet())
                || held.values().stream().anyMatch(each -> !each.isPrepared));
    }

    /// Whether any active task is still restoring.
    boolean isRestoring() {
        for (HeldTask each : held.values()) if (each.stage == Stage.RESTORING) return true;
        return false;
    }

    /// Whether there is work to commit.
    boolean hasProgressed() {
        for (HeldTask each : held.values()) if (each.isRunning() && each.task.hasProgressed()) return true;
        return false;
    }

    /// Returns the heap size of the store changes that have not been written yet.
    long uncommittedBytes() {
        long bytes = 0;
        for (HeldTask each : held.values()) bytes += each.task.uncommittedBytes();
        return bytes;
    }

    /// Returns the changelog offset sums of all local task state, for the group's assignor.
    Map<TaskId, Long> offsetSums() {
        Map<TaskId, Long> sums = application.idleState().offsetSums();
        for (HeldTask each : held.values()) {
            if (each.isRunning()) sums.put(each.id, ThreadSubscription.RUNNING);
            else if (!each.task.changelogs().isEmpty()) sums.put(each.id, offsetSum(each));
        }
        return sums;
    }

    private static long offsetSum(HeldTask task) {
        long sum = 0;
        for (StreamTask.ChangelogState each : task.task.changelogs()) sum += each.lastOffset() + 1;
        return sum;
    }

    /// Whether the new assignment revokes a running task, makes it a standby or changes its input partitions.
    boolean isAffectedBy(Map<TaskId, Set<TopicPartition>> newActive) {
        return affectedBy(newActive).findAny().isPresent();
    }

    /// Whether a running task that the new assignment revokes or changes has uncommitted work.
    boolean wouldLoseWork(Map<TaskId, Set<TopicPartition>> newActive) {
        return affectedBy(newActive).anyMatch(each -> each.task.hasProgressed());
    }

    Stream<HeldTask> affectedBy(Map<TaskId, Set<TopicPartition>> newActive) {
        return held.values().stream()
                .filter(each -> each.isRunning() && !each.task.inputs().equals(newActive.get(each.id)));
    }

    /// Records a new assignment and releases the revoked tasks. The affected running tasks must have been committed.
    void assign(Map<TaskId, Set<TopicPartition>> newActive, Map<TaskId, Set<TopicPartition>> newStandby) {
        changelogWatch.beforeStop(affectedBy(newActive).toList());
        active = new TreeMap<>(newActive);
        standby = new TreeMap<>(newStandby);
        standby.keySet().removeAll(active.keySet());
        isWaiting = true;
        Set<TaskId> wanted = new HashSet<>(active.keySet());
        wanted.addAll(standby.keySet());
        application.snapshots().want(this, wanted);
        for (HeldTask each : List.copyOf(held.values())) {
            boolean isActive = active.containsKey(each.id);
            // A task's inputs change when a topic that matches a source pattern is created or deleted.
            boolean hasOtherInputs = !each.task.inputs().equals((isActive ? active : standby).get(each.id));
            if (hasOtherInputs && isActive && each.stage != Stage.STANDBY) {
                prepareAgain(each, Stage.RESTORING, SuspendReason.MIGRATED);
                each.replaceInputs(active.get(each.id));
            } else if (hasOtherInputs || !isActive && application.snapshots().isBrokenOff(each.id)) {
                // A standby task with an interrupted snapshot download is reopened, because the source may be back.
                if (each.isRunning() || !active.isEmpty()) each.task.files().values().forEach(StoreFiles::hurry);
                close(each, true);
            } else if (isActive == (each.stage == Stage.STANDBY)) {
                prepareAgain(each, isActive ? Stage.RESTORING : Stage.STANDBY, SuspendReason.PROMOTED);
            }
        }
        show();
    }

    /// Recycles a task that changes between standby and active, or gets other input partitions. Its stores stay open,
    /// because in-memory stores would otherwise lose their contents.
    private void prepareAgain(HeldTask task, Stage next, SuspendReason reason) {
        restorer.leave(task, reason);
        repairs.cancel(task);
        if (task.isRunning()) task.task.rest();
        task.stage = next;
        task.isPrepared = false;
        task.pace = new RemainingTime();
        application.moves().arrived(task.id);
        readers.values().removeIf(each -> each == task);
    }

    /// Opens the assigned tasks that are not open yet, and starts restoring them.
    void open() {
        TopologyPlan plan = application.planFor(active, standby);
        fetching.clear();
        long untilMs = nowMs() + SLICE_MS;
        int before = held.size();
        for (Stage stage : List.of(Stage.RESTORING, Stage.STANDBY)) {
            (stage == Stage.STANDBY ? standby : active).forEach((task, inputs) -> {
                if (held.size() == before || nowMs() < untilMs) open(plan, task, inputs, stage);
            });
        }
        show();
        List<HeldTask> fresh = held.values().stream().filter(each -> !each.isPrepared).toList();
        if (!fresh.isEmpty()) prepare(plan, fresh);
        isWaiting = held.size() < active.size() + standby.size();
        show();
    }

    private long nowMs() {
        return application.world().clock().nowMs();
    }

    private void open(TopologyPlan plan, TaskId id, Set<TopicPartition> inputs, Stage stage) {
        if (held.containsKey(id)) return;
        SubTopology sub = plan.subTopology(id.subtopology());
        if (!application.directory().lock(id, this)) return;
        Set<String> changelogs = new HashSet<>();
        sub.changelogs().values().forEach(each -> changelogs.add(each.name()));
        StreamTask task = null;
        StoreAge age;
        ChangelogEpochs epochs;
        SnapshotExchange.Outcome snapshot = SnapshotExchange.Outcome.NONE;
        try {
            snapshot = application.snapshots().bring(id, changelogs(sub, id, inputs), inputs, stage != Stage.STANDBY);
            if (snapshot == SnapshotExchange.Outcome.UNDER_WAY) {
                fetching.add(id);
                application.directory().unlock(id, this);
                return;
            }
            boolean isCurrent = snapshot == SnapshotExchange.Outcome.INSTALLED
                    && !StoreAge.isBehind(application.directory().of(id));
            OpenedStores opened = new OpenedStores(application.directory().of(id), sub, application.id());
            age = opened.check(application.world().clock().wallMs());
            if (isCurrent) age.caughtUp();
            epochs = new ChangelogEpochs(application.directory().of(id));
            task = new StreamTask(id, sub, inputs, around.withOutput(sender.of(id, changelogs)));
            task.open();
            opened.note(task.files().keySet());
        } catch (Throwable failure) {
            // Stores that were opened before the failure would keep the next thread from opening them.
            Cleanup cleanup = new Cleanup(failure);
            StreamTask half = task;
            if (half != null) cleanup.run(() -> half.close(false));
            boolean isOfSnapshot =
                    snapshot == SnapshotExchange.Outcome.INSTALLED && failure instanceof ProcessorStateException;
            if (isOfSnapshot || failure instanceof TaskCorruptedException) cleanup.run(() -> deleteState(id));
            application.directory().unlock(id, this);
            if (isOfSnapshot) {
                LOG.warn("Task {} restores from its changelogs, because its snapshot cannot be opened: {}", id,
                        failure.getMessage());
            } else if (half != null && half.corruption() != null) {
                application.idleState().taken(id);
                rebuilds.note(id, half.corruption(), nowMs());
            } else {
                throw failure;
            }
            return;
        }
        meters.taskCreated();
        held.put(id, new HeldTask(id, task, stage, age, epochs));
        application.idleState().taken(id);
    }

    /// Returns a task's changelog partitions by store name.
    private static Map<String, TopicPartition> changelogs(SubTopology sub, TaskId id, Set<TopicPartition> inputs) {
        Map<String, TopicPartition> all = new HashMap<>();
        sub.changelogs().forEach((store, topic) -> {
            TopicPartition changelog = new TopicPartition(topic.name(), id.partition());
            if (!topic.isSource() || inputs.contains(changelog)) all.put(store, changelog);
        });
        return all;
    }

    private void prepare(TopologyPlan plan, List<HeldTask> fresh) {
        Map<TopicPartition, Committed> committed =
                application.committed(fresh.stream().flatMap(each -> each.task.inputs().stream()).toList());
        for (HeldTask each : fresh) {
            if (each.stage != Stage.RESTORING) continue;
            each.task.updateSources(plan.subTopology(each.id.subtopology()));
            Map<TopicPartition, OffsetAndMetadata> resumed = inputStart.seek(plan, each.task.inputs(), committed);
            each.task.resume(resumed);
            resumed.forEach((input, at) -> each.progress.committed(input, at.offset()));
        }
        Set<TaskId> strange = checks.ofFormerTopics(fresh);
        Set<TaskId> outdated = checks.distrustOutdated(without(fresh, strange), committed);
        reopen(outdated);
        Set<TaskId> outOfRange = restorer.begin(without(without(fresh, strange), outdated), committed);
        for (HeldTask each : fresh) each.isPrepared = true;
        for (TaskId each : strange) {
            LOG.warn("The state of task {} no longer matches its changelog, and is rebuilt", each);
            wipe(held.get(each));
        }
        for (TaskId each : outOfRange) {
            LOG.warn("The state of task {} is at an offset that its changelog does not have, and is rebuilt", each);
            wipeLoggedStores(held.get(each));
        }
    }

    /// Tracks the age of standby and restoring stores while the instance is paused. On resume, closes the tasks whose
    /// stores can no longer catch up, so that they are restored from the beginning.
    void followPause(boolean isPaused) {
        List<HeldTask> resumed = new ArrayList<>();
        for (HeldTask each : held.values()) {
            if (each.isRunning()) continue;
            if (isPaused) each.age.paused(application.world().clock().wallMs());
            else if (!each.age.isChecked()) resumed.add(each);
        }
        if (resumed.isEmpty()) return;
        Map<TopicPartition, Committed> committed =
                application.committed(resumed.stream().flatMap(each -> each.task.inputs().stream()).toList());
        reopen(checks.distrustTrimmed(resumed));
        resumed.retainAll(held.values());
        reopen(checks.distrustOutdated(resumed, committed));
    }

    private void reopen(Set<TaskId> tasks) {
        isWaiting |= !tasks.isEmpty();
        for (TaskId each : tasks) close(held.get(each), false);
    }

    private static List<HeldTask> without(List<HeldTask> tasks, Set<TaskId> others) {
        return tasks.stream().filter(each -> !others.contains(each.id)).toList();
    }

    /// Publishes the restore progress of active tasks in the metadata of an offset commit.
    void publishRestoreProgress() {
        if (!consumer.isSettled()) return;
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.RESTORING || !each.isPrepared) continue;
            each.hasPublishedProgress = true;
            consumer.commitAsync(each.task.told(restorer.filling(each), application.world().clock().wallMs()));
        }
    }

    /// Reports the progress of the standby tasks that are warming up to become active here.
    void reportMoves(Set<TaskId> coming) {
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.STANDBY || !each.isPrepared || each.task.changelogs().isEmpty()) continue;
            RestoreStatus filling = coming.contains(each.id) ? restorer.filling(each) : null;
            if (filling == null) application.moves().arrived(each.id);
            else application.moves().moving(each.id, firstChangelog(each), filling);
        }
    }

    /// Notifies the snapshot exchange that all standby tasks that are reading changelogs have caught up.
    void standbysCaughtUp() {
        for (HeldTask each : held.values()) {
            if (each.stage == Stage.STANDBY && each.isPrepared) application.snapshots().caughtUp(each.id);
        }
    }

    private static TopicPartition firstChangelog(HeldTask task) {
        return task.task.changelogs().stream().map(StreamTask.ChangelogState::changelog).sorted().toList().getFirst();
    }

    /// Starts the active tasks whose stores are fully restored.
    ///
    /// @param isPaused if true, only tasks without changelogs start
    void startComplete(boolean isPaused) {
        long untilMs = nowMs() + SLICE_MS;
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.RESTORING || !each.isPrepared) continue;
            if (isPaused ? each.task.changelogs().isEmpty() : restorer.isComplete(each)) start(each);
            if (each.isRunning() && nowMs() >= untilMs) return;
        }
    }

    private void start(HeldTask task) {
        if (task.hasPublishedProgress) clearRestoreProgress(task);
        task.hasPublishedProgress = false;
        restorer.leave(task, SuspendReason.PROMOTED);
        // Checkpoint now, so that the restoration need not be repeated if the task is later closed dirty.
        task.task.checkpoint();
        task.age.owned(application.world().clock().wallMs());
        application.snapshots().caughtUp(task.id);
        // From here on the stores may hold uncommitted data, because processors can write to them in init().
        if (application.config().exactlyOnce() && hasOwnLoggedStore(task)) application.directory().markUnclean(task.id);
        for (StreamTask.ChangelogState each : task.task.changelogs()) {
            if (!each.isSource()) sender.continues(each.changelog(), each.lastOffset());
            task.epochs.confirm(each.changelog(), task.epochs.upTo(each.changelog(), each.lastOffset()));
        }
        task.stage = Stage.RUNNING;
        task.task.activate(application.hooks().wallMs().getAsLong());
        for (TopicPartition each : task.task.inputs()) readers.put(each, task);
        task.full.clear();
        consumer.resume(task.task.inputs());
        show();
        LOG.info("Task {} runs", task.id);
    }

    /// Clears the published restore progress. [#publishRestoreProgress] commits the task's start offsets
    /// asynchronously, and such a commit could overwrite the offsets of a later transaction. With exactly-once this
    /// call therefore waits for them.
    private void clearRestoreProgress(HeldTask task) {
        Map<TopicPartition, OffsetAndMetadata> offsets = task.task.told(null, 0);
        if (!application.config().exactlyOnce()) {
            consumer.commitAsync(offsets);
            return;
        }
        try {
            consumer.commit(offsets);
        } catch (Refused | KafkaException refused) {
            if (ClientErrors.isCausedBy(refused, TimeoutException.class)) throw refused;
            LOG.debug("Task {} may seem to be restoring until its first commit: {}", task.id, refused.getMessage());
        }
    }

    /// Whether the task has a custom persistent store with a changelog. Such a store writes to disk before the commit.
    private static boolean hasOwnLoggedStore(HeldTask held) {
        return held.task.changelogs().stream().map(StreamTask.ChangelogState::store).anyMatch(
                each -> held.task.stateStores().get(each).persistent() && !held.task.files().containsKey(each));
    }

    /// Closes all tasks, whatever some of them throw, and opens none until the next [#assign].
    void closeAll(boolean isCommitted) {
        active = Map.of();
        standby = Map.of();
        isWaiting = false;
        application.snapshots().want(this, Set.of());
        Cleanup cleanup = new Cleanup();
        cleanup.run(() -> changelogWatch.beforeStop(held.values()));
        for (HeldTask each : List.copyOf(held.values())) cleanup.run(() -> close(each, isCommitted));
        show();
        cleanup.rethrow();
    }

    private void close(HeldTask task, boolean isCommitted) {
        // A standby or restoring task is always clean, because its stores contain only changelog data.
        boolean isClean = isCommitted || !task.isRunning();
        held.remove(task.id);
        application.moves().arrived(task.id);
        meters.taskClosed();
        show();
        readers.values().removeIf(each -> each == task);
        Cleanup cleanup = new Cleanup();
        cleanup.run(() -> restorer.leave(task, SuspendReason.MIGRATED));
        cleanup.run(() -> repairs.cancel(task));
        cleanup.run(() -> {
            if (application.directory().isKept()) application.idleState().left(task.id, offsetSum(task));
        });
        cleanup.run(() -> task.task.close(isClean));
        boolean isInDoubt = cleanup.hasFailed() || !isClean && !task.task.hasOnlyCommitted();
        // With exactly-once, state that may contain uncommitted changes must be deleted.
        if (application.config().exactlyOnce() && isInDoubt) cleanup.run(() -> deleteState(task.id));
        else cleanup.run(() -> application.directory().markClean(task.id));
        application.directory().used(task.id, 0);
        application.directory().unlock(task.id, this);
        cleanup.rethrow();
    }

    private void deleteState(TaskId task) {
        application.idleState().taken(task);
        application.directory().wipe(task);
    }

    /// Closes a task and deletes its state, which is then restored from the changelogs.
    private void wipe(HeldTask task) {
        close(task, false);
        if (!application.directory().lock(task.id, this)) return;
        try {
            deleteState(task.id);
        } finally {
            application.directory().unlock(task.id, this);
        }
    }

    /// Closes a task and deletes its stores that have changelogs. The others are kept, because they cannot be restored.
    private void wipeLoggedStores(HeldTask task) {
        task.task.changelogs().forEach(each -> task.task.distrust(each.store()));
        isWaiting = true;
        close(task, false);
    }

    /// Rebuilds the stores whose changelogs were truncated or compacted under them. Running tasks are not affected.
    void wipeThoseAtOddsWithLogs() {
        reopen(held.values().stream().filter(each -> each.isOutdated && !each.isAheadOfLog).map(each -> each.id)
                .collect(Collectors.toSet()));
        for (HeldTask each : held.values().stream().filter(it -> it.isAheadOfLog).toList()) {
            LOG.warn("The state of task {} has records that its changelog has lost, and is rebuilt", each.id);
            wipeLoggedStores(each);
        }
    }

    /// Looks whether the changelogs of running tasks were truncated, and advances their repair.
    void watchChangelogs() {
        changelogWatch.tick(held.values());
        sender.takeTruncated().forEach(this::repair);
        repairs.step();
    }

    private void repair(TopicPartition changelog) {
        for (HeldTask each : held.values()) {
            if (!each.isRunning()) continue;
            for (StreamTask.ChangelogState log : each.task.changelogs()) {
                if (log.changelog().equals(changelog)) repairs.begin(each, log);
            }
        }
    }

    /// Resets the input partitions whose offsets are invalid.
    void recover(InvalidOffsetException invalid) {
        inputStart.recover(application.lastPlan(), invalid);
    }

    /// Whether any task has a corrupt store that its changelog can restore.
    boolean hasCorruptStore() {
        for (HeldTask each : held.values()) if (each.task.corruption() != null) return true;
        return false;
    }

    /// Whether these are the active tasks of the last call to [#assign].
    boolean isAssigned(Map<TaskId, Set<TopicPartition>> tasks) {
        return active.equals(tasks);
    }

    /// Closes corrupted or failed tasks, so that they are reopened. With exactly-once all running tasks are closed too,
    /// because they share one transaction.
    ///
    /// @param corrupted the tasks whose logged stores are all deleted. Other tasks lose only their corrupt stores
    void revive(Set<TaskId> corrupted) {
        isWaiting = true;
        changelogWatch.beforeStop(without(List.copyOf(held.values()), corrupted));
        for (HeldTask each : List.copyOf(held.values())) {
            if (corrupted.contains(each.id)) wipeLoggedStores(each);
            else if (each.task.corruption() != null) rebuild(each);
            else if (each.task.failure() != null) close(each, false);
            else if (each.isRunning() && application.config().exactlyOnce()) close(each, false);
        }
    }

    private void rebuild(HeldTask task) {
        close(task, false);
        rebuilds.note(task.id, task.task.corruption(), nowMs());
    }

    /// Counts a failed send that the handler skipped as a dropped record, if the thread still has the task.
    void countDropped(TaskId id) {
        if (held.containsKey(id)) held.get(id).task.meters().dropped();
    }

    /// Publishes the open tasks, and the active tasks that are yet to be opened, for other threads to read.
    private void show() {
        List<OpenTask> all = new ArrayList<>();
        for (HeldTask each : held.values()) {
            Map<String, TopicPartition> changelogs = new HashMap<>();
            each.task.changelogs().forEach(log -> changelogs.put(log.store(), log.changelog()));
            all.add(new OpenTask(each.id, each.stage, each.progress, each.task.stateStores(), changelogs,
                    each.task.files()));
        }
        active.forEach((id, inputs) -> {
            if (!held.containsKey(id)) all.add(OpenTask.waiting(id, inputs));
        });
        shown = List.copyOf(all);
    }

    /// Returns the last published list of tasks. Callable from any thread.
    List<OpenTask> shown() {
        return shown;
    }
}
