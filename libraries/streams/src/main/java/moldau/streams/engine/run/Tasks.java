package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.consumer.InvalidOffsetException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.run.HeldTask.Stage;
import moldau.streams.engine.store.StoreFiles;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.Filling;
import moldau.streams.engine.task.Pace;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.engine.task.Surroundings;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.processor.StandbyUpdateListener.SuspendReason;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The tasks of one thread, from the moment the group gives them to it until it takes them away.
///
/// What the group has said is followed in two steps. [#assign] lets go, at once and without asking the cluster.
/// [#open] takes up; it may have to wait for another thread or the cluster, and is repeated until it is through.
final class Tasks {
    private static final Logger LOG = LoggerFactory.getLogger(Tasks.class);

    private final Application application;
    private final TaskConsumer consumer;
    private final RecordSender sender;
    private final StoreRestorer restorer;
    private final InputStart inputStart;
    private final StateChecks checks;
    private final ChangelogWatch changelogWatch;
    private final Rebuilds rebuilds = new Rebuilds();
    private final Surroundings around;
    private final ThreadMeters meters;
    private final Map<TaskId, HeldTask> held = new TreeMap<>();
    private final Map<TopicPartition, HeldTask> readers = new HashMap<>();
    /// What the thread is to have, with the inputs.
    private Map<TaskId, Set<TopicPartition>> active = Map.of();
    private Map<TaskId, Set<TopicPartition>> standby = Map.of();
    /// Whether [#open] has something to do.
    private boolean isWaiting;
    /// Those that wait for a snapshot.
    private final Set<TaskId> fetching = new HashSet<>();
    private volatile List<OpenTask> shown = List.of();

    /// @param around what the tasks of the thread have in common; each gets an output of its own
    Tasks(Application application, TaskConsumer consumer, RecordSender sender, StoreRestorer restorer,
            Surroundings around, ThreadMeters meters) {
        this.application = application;
        this.consumer = consumer;
        this.sender = sender;
        this.restorer = restorer;
        this.inputStart = new InputStart(application, consumer);
        this.checks = new StateChecks(application);
        this.changelogWatch = new ChangelogWatch(application);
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

    /// As above, but for copies on standby that wait for a snapshot: that may take long, and holds nothing up.
    boolean isWaitingToRun() {
        return isWaiting && (fetching.isEmpty() || !held.keySet().containsAll(active.keySet())
                || held.values().stream().anyMatch(each -> !each.isPrepared));
    }

    /// Whether a task that is to run waits for its stores.
    boolean isRestoring() {
        for (HeldTask each : held.values()) if (each.stage == Stage.RESTORING) return true;
        return false;
    }

    /// Whether there is work to commit.
    boolean hasProgressed() {
        for (HeldTask each : held.values()) if (each.isRunning() && each.task.hasProgressed()) return true;
        return false;
    }

    /// What changes of stores take of the heap while they wait to be written.
    long uncommittedBytes() {
        long bytes = 0;
        for (HeldTask each : held.values()) bytes += each.task.uncommittedBytes();
        return bytes;
    }

    /// What is here, for the group's leader.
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

    /// Whether a running task is to go, to rest or to read other partitions.
    boolean isUpsetBy(Map<TaskId, Set<TopicPartition>> newActive) {
        return upsetBy(newActive).findAny().isPresent();
    }

    /// Whether one of those has work that is not committed.
    boolean wouldLoseWork(Map<TaskId, Set<TopicPartition>> newActive) {
        return upsetBy(newActive).anyMatch(each -> each.task.hasProgressed());
    }

    Stream<HeldTask> upsetBy(Map<TaskId, Set<TopicPartition>> newActive) {
        return held.values().stream()
                .filter(each -> each.isRunning() && !each.task.inputs().equals(newActive.get(each.id)));
    }

    /// Lets go of all that the thread is not to have any more. What running tasks did has been committed, if they
    /// are concerned.
    void assign(Map<TaskId, Set<TopicPartition>> newActive, Map<TaskId, Set<TopicPartition>> newStandby) {
        changelogWatch.beforeStop(upsetBy(newActive).toList());
        active = new TreeMap<>(newActive);
        standby = new TreeMap<>(newStandby);
        standby.keySet().removeAll(active.keySet());
        isWaiting = true;
        Set<TaskId> wanted = new HashSet<>(active.keySet());
        wanted.addAll(standby.keySet());
        application.snapshots().want(this, wanted);
        for (HeldTask each : List.copyOf(held.values())) {
            boolean isActive = active.containsKey(each.id);
            // Inputs change when a topic comes or goes that a pattern matches.
            boolean hasOtherInputs = !each.task.inputs().equals((isActive ? active : standby).get(each.id));
            if (hasOtherInputs && isActive && each.stage != Stage.STANDBY) {
                prepareAgain(each, Stage.RESTORING, SuspendReason.MIGRATED);
                each.replaceInputs(active.get(each.id));
            } else if (hasOtherInputs || !isActive && application.snapshots().isBrokenOff(each.id)) {
                // A standby task whose snapshot has broken off is opened anew, since its source may be back.
                if (each.isRunning() || !active.isEmpty()) each.task.files().values().forEach(StoreFiles::hurry);
                close(each, true);
            } else if (isActive == (each.stage == Stage.STANDBY)) {
                prepareAgain(each, isActive ? Stage.RESTORING : Stage.STANDBY, SuspendReason.PROMOTED);
            }
        }
        show();
    }

    /// The stores stay open when a standby task is to run, or an active one to stand by or to read other partitions.
    /// Stores in memory would otherwise lose their content.
    private void prepareAgain(HeldTask task, Stage next, SuspendReason reason) {
        restorer.leave(task, reason);
        if (task.isRunning()) task.task.rest();
        task.stage = next;
        task.isPrepared = false;
        task.pace = new Pace();
        application.moves().arrived(task.id);
        readers.values().removeIf(each -> each == task);
    }

    /// Opens the tasks that are missing, and has their changelogs read.
    void open() {
        TopologyPlan plan = application.planFor(active, standby);
        fetching.clear();
        active.forEach((task, inputs) -> open(plan, task, inputs, Stage.RESTORING));
        standby.forEach((task, inputs) -> open(plan, task, inputs, Stage.STANDBY));
        show();
        List<HeldTask> fresh = held.values().stream().filter(each -> !each.isPrepared).toList();
        if (!fresh.isEmpty()) prepare(plan, fresh);
        isWaiting = held.size() < active.size() + standby.size();
        show();
    }

    private void open(TopologyPlan plan, TaskId id, Set<TopicPartition> inputs, Stage stage) {
        if (held.containsKey(id)) return;
        SubTopology sub = subTopology(plan, id, stage == Stage.STANDBY ? Set.of() : inputs);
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
                rebuilds.note(id, half.corruption(), application.world().clock().nowMs());
            } else {
                throw failure;
            }
            return;
        }
        meters.taskCreated();
        held.put(id, new HeldTask(id, task, stage, age, epochs));
        application.idleState().taken(id);
    }

    /// @throws TaskAssignmentException if the task is of another topology than this instance runs
    private SubTopology subTopology(TopologyPlan plan, TaskId id, Set<TopicPartition> inputs) {
        SubTopology sub =
                plan.subTopologies().stream().filter(each -> each.id() == id.subtopology()).findAny().orElse(null);
        if (sub != null && inputs.stream().allMatch(each -> sub.sourceTopics().contains(each.topic()))) return sub;
        throw new TaskAssignmentException("The group assigned task " + id + (inputs.isEmpty() ? "" : " with " + inputs)
                + ", but the topology of this instance " + (sub == null ? "has no sub-topology " + id.subtopology()
                        : "reads " + new TreeSet<>(sub.sourceTopics()) + " in that task")
                + ". The instances of " + application.id() + " run different topologies. Stop all instances before"
                + " you start the new topology, or give it another application.id.");
    }

    /// By store.
    private static Map<String, TopicPartition> changelogs(SubTopology sub, TaskId id, Set<TopicPartition> inputs) {
        Map<String, TopicPartition> all = new HashMap<>();
        sub.changelogs().forEach((store, topic) -> {
            TopicPartition changelog = new TopicPartition(topic.name(), id.partition());
            if (!topic.isSource() || inputs.contains(changelog)) all.put(store, changelog);
        });
        return all;
    }

    private void prepare(TopologyPlan plan, List<HeldTask> fresh) {
        Map<TopicPartition, Groups.Committed> committed =
                application.committed(fresh.stream().flatMap(each -> each.task.inputs().stream()).toList());
        for (HeldTask each : fresh) {
            if (each.stage != Stage.RESTORING) continue;
            each.task.updateSources(subTopology(plan, each.id, each.task.inputs()));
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

    /// Lets the stores age whose changelogs are not read during a pause. After it, closes the tasks whose stores cannot
    /// catch up any more, so that those stores are restored from the beginning.
    void followPause(boolean isPaused) {
        List<HeldTask> resumed = new ArrayList<>();
        for (HeldTask each : held.values()) {
            if (each.isRunning()) continue;
            if (isPaused) each.age.paused(application.world().clock().wallMs());
            else if (!each.age.isChecked()) resumed.add(each);
        }
        if (resumed.isEmpty()) return;
        Map<TopicPartition, Groups.Committed> committed =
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

    /// Notes with the group how far the stores are of tasks that wait for them.
    void tellFilling() {
        if (!consumer.isSettled()) return;
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.RESTORING || !each.isPrepared) continue;
            each.hasToldFilling = true;
            consumer.commitAsync(each.task.told(restorer.filling(each), application.world().clock().wallMs()));
        }
    }

    /// Has it noted how far the stores are of standby tasks that are to run here.
    void tellMoves(Set<TaskId> coming) {
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.STANDBY || !each.isPrepared || each.task.changelogs().isEmpty()) continue;
            Filling filling = coming.contains(each.id) ? restorer.filling(each) : null;
            if (filling == null) application.moves().arrived(each.id);
            else application.moves().moving(each.id, firstChangelog(each), filling);
        }
    }

    /// Tells that all standby tasks whose changelogs are being read have caught up.
    void standbysCaughtUp() {
        for (HeldTask each : held.values()) {
            if (each.stage == Stage.STANDBY && each.isPrepared) application.snapshots().caughtUp(each.id);
        }
    }

    private static TopicPartition firstChangelog(HeldTask task) {
        return task.task.changelogs().stream().map(StreamTask.ChangelogState::changelog).sorted().toList().getFirst();
    }

    /// Starts the tasks whose stores are complete.
    ///
    /// @param isPaused then only those start that have no stores to fill
    void startComplete(boolean isPaused) {
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.RESTORING || !each.isPrepared) continue;
            if (isPaused ? each.task.changelogs().isEmpty() : restorer.isComplete(each)) start(each);
        }
    }

    private void start(HeldTask task) {
        if (task.hasToldFilling) tellFilled(task);
        task.hasToldFilling = false;
        restorer.leave(task, SuspendReason.PROMOTED);
        // If the thread has to drop the task, what was restored need not be read again.
        task.task.checkpoint();
        task.age.caughtUp();
        application.snapshots().caughtUp(task.id);
        // From here on its stores may have what is not committed: processors write to them as they are made.
        if (application.config().exactlyOnce() && hasOwnLoggedStore(task)) application.directory().markUnclean(task.id);
        for (StreamTask.ChangelogState each : task.task.changelogs()) {
            if (!each.isSource()) sender.continues(task.id, each.changelog(), each.lastOffset());
        }
        task.stage = Stage.RUNNING;
        task.task.activate(application.hooks().wallMs().getAsLong());
        for (TopicPartition each : task.task.inputs()) readers.put(each, task);
        task.full.clear();
        consumer.resume(task.task.inputs());
        show();
        LOG.info("Task {} runs", task.id);
    }

    /// The notes of [#tellFilling] are commits of the offsets at which the task begins. A transaction commits through
    /// the producer, and a note that arrived after it would take its offsets back. So the task waits for all of them.
    private void tellFilled(HeldTask task) {
        Map<TopicPartition, OffsetAndMetadata> offsets = task.task.told(null, 0);
        if (!application.config().exactlyOnce()) {
            consumer.commitAsync(offsets);
            return;
        }
        try {
            consumer.commit(offsets);
        } catch (Refused | KafkaException refused) {
            if (Refusals.isCausedBy(refused, TimeoutException.class)) throw refused;
            LOG.debug("Task {} may seem to be restoring until its first commit: {}", task.id, refused.getMessage());
        }
    }

    /// Whether a store on disk that the program brings has a changelog. Such a store writes before the commit.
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
        // The stores of a task that does not run have what their changelogs say.
        boolean isClean = isCommitted || !task.isRunning();
        held.remove(task.id);
        application.moves().arrived(task.id);
        meters.taskClosed();
        show();
        readers.values().removeIf(each -> each == task);
        Cleanup cleanup = new Cleanup();
        cleanup.run(() -> restorer.leave(task, SuspendReason.MIGRATED));
        cleanup.run(() -> {
            if (application.directory().isKept()) application.idleState().left(task.id, offsetSum(task));
        });
        cleanup.run(() -> task.task.close(isClean));
        boolean isInDoubt = cleanup.hasFailed() || !isClean && !task.task.hasOnlyCommitted();
        // Under exactly-once, changes that were never committed must not be found again.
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

    /// Closes a task and deletes its state, which is then made anew from the changelogs.
    private void wipe(HeldTask task) {
        close(task, false);
        if (!application.directory().lock(task.id, this)) return;
        try {
            deleteState(task.id);
        } finally {
            application.directory().unlock(task.id, this);
        }
    }

    /// Closes a task and deletes the stores that changelogs can restore. Nothing would bring the others back.
    private void wipeLoggedStores(HeldTask task) {
        task.task.changelogs().forEach(each -> task.task.distrust(each.store()));
        isWaiting = true;
        close(task, false);
    }

    /// Has the state made anew of tasks whose changelogs were cut while they were read. Running tasks go on.
    void wipeThoseAheadOfLogs() {
        for (HeldTask each : held.values().stream().filter(it -> it.isAheadOfLog).toList()) {
            LOG.warn("The state of task {} has records that its changelog has lost, and is rebuilt", each.id);
            wipeLoggedStores(each);
        }
    }

    /// As [ChangelogWatch#tick].
    void watchChangelogs() {
        changelogWatch.tick(held.values());
    }

    /// As [InputStart#recover].
    void recover(InvalidOffsetException invalid) {
        inputStart.recover(application.lastPlan(), invalid);
    }

    /// Whether a store is known to be corrupt that can be restored.
    boolean hasCorruptStore() {
        for (HeldTask each : held.values()) if (each.task.corruption() != null) return true;
        return false;
    }

    /// Whether these are the tasks that the thread is to run, as far as it has been told by [#assign].
    boolean isAssigned(Map<TaskId, Set<TopicPartition>> tasks) {
        return active.equals(tasks);
    }

    /// Drops tasks whose state is not what it should be, to open them anew. Under exactly-once all that run go with
    /// them, for one transaction has what they all did.
    ///
    /// @param corrupted tasks that lose all stores with a changelog. Others lose only the stores that are corrupt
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
        rebuilds.note(task.id, task.task.corruption(), application.world().clock().nowMs());
    }

    /// Counts a record that a task has lost on its way out, if the task is still here.
    void countDropped(TaskId id) {
        if (held.containsKey(id)) held.get(id).task.meters().dropped();
    }

    /// Shows other threads what is here now, and what is about to be.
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

    /// What is here, for any thread.
    List<OpenTask> shown() {
        return shown;
    }
}
