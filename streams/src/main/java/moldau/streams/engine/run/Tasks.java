package moldau.streams.engine.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.Consumer;
import moldau.client.Groups;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.AutoOffsetReset;
import moldau.streams.engine.group.ThreadSubscription;
import moldau.streams.engine.run.HeldTask.Stage;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.engine.task.Surroundings;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The tasks of one thread, from the moment the group gives them to it until it takes them away.
final class Tasks {
    private static final Logger LOG = LoggerFactory.getLogger(Tasks.class);

    private final Application application;
    private final Consumer consumer;
    private final RecordSender sender;
    private final StoreRestorer restoring;
    private final Surroundings around;
    private final Map<TaskId, HeldTask> held = new TreeMap<>();
    private final Map<TopicPartition, HeldTask> readers = new HashMap<>();
    /// Whether tasks could not be opened yet, as another thread still has their state.
    private boolean isWaiting;
    private volatile List<OpenTask> shown = List.of();

    /// @param around what the tasks of the thread have in common; each gets an output of its own
    Tasks(Application application, Consumer consumer, RecordSender sender, StoreRestorer restoring,
            Surroundings around) {
        this.application = application;
        this.consumer = consumer;
        this.sender = sender;
        this.restoring = restoring;
        this.around = around;
    }

    Collection<HeldTask> all() {
        return held.values();
    }

    /// The task that reads a partition, if it runs.
    HeldTask reader(TopicPartition partition) {
        return readers.get(partition);
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /// Whether all tasks that are to run do.
    boolean areRunning() {
        if (isWaiting) return false;
        for (HeldTask each : held.values()) if (each.stage == Stage.RESTORING) return false;
        return true;
    }

    /// What is here, for the group's leader.
    Map<TaskId, Long> offsetSums() {
        Map<TaskId, Long> sums = application.idleState().offsetSums();
        for (HeldTask each : held.values()) {
            boolean isStateful = !each.task.changelogs().isEmpty();
            if (each.isRunning()) sums.put(each.id, ThreadSubscription.RUNNING);
            else if (isStateful) sums.put(each.id, restoring.offsetSum(each));
        }
        return sums;
    }

    /// Lets go of all tasks that are neither to run here nor to stand by, then opens the new ones.
    ///
    /// @param active tasks to run, with their inputs
    void settle(Map<TaskId, Set<TopicPartition>> active, Map<TaskId, Set<TopicPartition>> standby) {
        List<HeldTask> opened = new ArrayList<>();
        for (HeldTask each : List.copyOf(held.values())) {
            if (active.containsKey(each.id)) continue;
            if (!standby.containsKey(each.id)) close(each, true);
            else if (each.stage != Stage.STANDBY) rest(each, opened);
        }
        List<HeldTask> promoted = new ArrayList<>();
        TopologyPlan plan = application.planNow();
        isWaiting = false;
        active.forEach((task, inputs) -> {
            HeldTask before = held.get(task);
            if (before == null) open(plan, task, inputs, Stage.RESTORING, opened);
            else if (before.stage == Stage.STANDBY) promoted.add(before);
            else widen(plan, before, inputs);
        });
        standby.forEach((task, inputs) -> {
            if (!held.containsKey(task)) open(plan, task, inputs, Stage.STANDBY, opened);
        });
        if (opened.isEmpty() && promoted.isEmpty()) return;
        Map<TopicPartition, Groups.Committed> committed = application.committed();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        committed.forEach((partition, at) -> offsets.put(partition, at.offset()));
        for (HeldTask each : promoted) {
            each.stage = Stage.RESTORING;
            restoring.promote(each, offsets);
        }
        promoted.addAll(opened);
        for (HeldTask each : promoted) if (each.stage == Stage.RESTORING) prepare(plan, each, committed);
        for (TaskId each : restoring.begin(opened, offsets)) {
            LOG.warn("The state of task {} is not that of its changelog any more: it is made anew", each);
            wipe(held.get(each));
            isWaiting = true;
        }
        for (HeldTask each : List.copyOf(held.values())) {
            if (each.stage == Stage.RESTORING && each.task.changelogs().isEmpty()) start(each);
        }
        show();
    }

    /// A topic was made that a source's pattern matches: the task reads its partition, too.
    private void widen(TopologyPlan plan, HeldTask task, Set<TopicPartition> inputs) {
        if (task.task.inputs().containsAll(inputs)) return;
        if (!task.isRunning()) {
            close(task, true);
            isWaiting = true;
            return;
        }
        for (TopicPartition each : inputs) {
            if (task.task.inputs().contains(each)) continue;
            TopologyNode.Source source = plan.subTopology(task.id.subtopology()).sources().get(each.topic());
            task.task.addInput(each, source);
            readers.put(each, task);
            if (source.reading().reset() != null) begin(each, source.reading().reset());
        }
    }

    /// A task that ran here only has its stores kept up from now on.
    private void rest(HeldTask task, List<HeldTask> opened) {
        restoring.leave(task);
        if (task.isRunning()) task.task.rest();
        task.stage = Stage.STANDBY;
        readers.values().removeIf(each -> each == task);
        opened.add(task);
    }

    private void open(TopologyPlan plan, TaskId id, Set<TopicPartition> inputs, Stage stage, List<HeldTask> opened) {
        if (!application.directory().lock(id, this)) {
            isWaiting = true;
            return;
        }
        SubTopology sub = plan.subTopology(id.subtopology());
        Set<String> changelogs = new HashSet<>();
        sub.changelogs().values().forEach(each -> changelogs.add(each.name()));
        StreamTask task = new StreamTask(id, sub, inputs, new Surroundings(around.config(),
                sender.of(id, changelogs), around.cache(), around.directory(), around.globalStores()));
        task.open();
        HeldTask opening = new HeldTask(id, task, stage);
        held.put(id, opening);
        application.idleState().taken(id);
        opened.add(opening);
    }

    /// Has the consumer begin where the group has got to, once the stores are complete.
    private void prepare(TopologyPlan plan, HeldTask task, Map<TopicPartition, Groups.Committed> committed) {
        Map<TopicPartition, OffsetAndMetadata> its = new HashMap<>();
        SubTopology sub = plan.subTopology(task.id.subtopology());
        for (TopicPartition input : task.task.inputs()) {
            readers.put(input, task);
            Groups.Committed at = committed.get(input);
            if (at != null) {
                its.put(input, new OffsetAndMetadata(at.offset(), at.metadata()));
                consumer.seek(input, at.offset());
            } else {
                AutoOffsetReset reset = sub.sources().get(input.topic()).reading().reset();
                if (reset != null) begin(input, reset);
            }
        }
        task.task.resume(its);
        consumer.pause(task.task.inputs());
    }

    private void begin(TopicPartition input, AutoOffsetReset reset) {
        List<TopicPartition> one = List.of(input);
        switch (reset.strategy()) {
            case "earliest" -> consumer.seekToBeginning(one);
            case "latest" -> consumer.seekToEnd(one);
            case "by_duration" -> consumer.seekToTime(one, Math.max(0,
                    application.world().clock().wallMs() - reset.duration().orElseThrow().toMillis()));
            default -> throw new moldau.client.consumer.NoOffsetForPartitionException(input);
        }
    }

    /// Notes with the group how far the stores are of tasks that wait for them.
    void tellFilling() {
        if (!consumer.isSettled()) return;
        for (HeldTask each : held.values()) {
            if (each.stage != Stage.RESTORING) continue;
            each.hasToldFilling = true;
            consumer.commitOffsetsAsync(each.task.told(
                    restoring.filling(each), application.world().clock().wallMs()));
        }
    }

    private void start(HeldTask task) {
        if (task.hasToldFilling) consumer.commitOffsetsAsync(task.task.told(null, 0));
        task.hasToldFilling = false;
        // If the thread has to drop the task, what was restored need not be read again.
        task.task.checkpoint();
        task.task.activate(application.world().clock().wallMs());
        task.stage = Stage.RUNNING;
        consumer.resume(task.task.inputs());
        show();
        LOG.info("Task {} runs", task.id);
    }

    /// Reads changelogs for a while, and starts the tasks whose stores are complete.
    void restore(Duration timeout) {
        for (HeldTask each : restoring.step(timeout)) start(each);
    }

    /// Closes the tasks that read these partitions, once what they did has been committed.
    ///
    /// @param resting tasks whose stores stay here
    void closeReaders(Collection<TopicPartition> partitions, Set<TaskId> resting) {
        Set<HeldTask> concerned = new HashSet<>();
        for (TopicPartition each : partitions) {
            HeldTask reader = readers.get(each);
            if (reader != null && !resting.contains(reader.id)) concerned.add(reader);
        }
        for (HeldTask each : concerned) close(each, true);
    }

    void closeAll(boolean clean) {
        RuntimeException first = null;
        for (HeldTask each : List.copyOf(held.values())) {
            try {
                close(each, clean);
            } catch (RuntimeException failure) {
                if (first == null) first = failure;
            }
        }
        if (first != null) throw first;
    }

    private void close(HeldTask task, boolean isCommitted) {
        // The stores of a task that does not run have what their changelogs say. One that has just stopped
        // running may have a little more, which only counts under exactly-once.
        boolean clean = isCommitted || !task.isRunning() && !application.config().exactlyOnce();
        held.remove(task.id);
        show();
        readers.values().removeIf(each -> each == task);
        restoring.leave(task);
        try {
            long offsetSum = 0;
            for (StreamTask.ChangelogState each : task.task.changelogs()) offsetSum += each.lastOffset() + 1;
            task.task.close(clean);
            // Otherwise it may have changes that were never committed.
            if (clean || !application.config().exactlyOnce()) {
                if (application.directory().isKept()) application.idleState().left(task.id, offsetSum);
            } else {
                application.directory().wipe(task.id);
            }
        } finally {
            application.directory().unlock(task.id, this);
        }
    }

    /// Closes a task and deletes its state, which is then made anew from the changelogs.
    private void wipe(HeldTask task) {
        close(task, false);
        application.directory().wipe(task.id);
        application.idleState().taken(task.id);
    }

    /// Drops tasks whose state is not what it should be.
    void wipe(Set<TaskId> tasks) {
        for (TaskId each : tasks) if (held.containsKey(each)) wipe(held.get(each));
        isWaiting = true;
    }

    /// Shows other threads what is here now.
    private void show() {
        List<OpenTask> all = new ArrayList<>();
        for (HeldTask each : held.values()) {
            Map<String, TopicPartition> changelogs = new HashMap<>();
            each.task.changelogs().forEach(log -> changelogs.put(log.store(), log.changelog()));
            all.add(new OpenTask(each.id, each.stage, each.task.inputs(), each.task.stateStores(), changelogs,
                    each.task.meters()));
        }
        shown = List.copyOf(all);
    }

    /// What is here, for any thread.
    List<OpenTask> shown() {
        return shown;
    }
}
