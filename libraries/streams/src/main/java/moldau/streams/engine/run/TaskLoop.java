package moldau.streams.engine.run;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.base.Clock;
import moldau.base.settings.Settings;
import moldau.client.RebalanceListener;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.errors.TimeoutException;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.InvalidOffsetException;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsSettings;
import moldau.streams.engine.clients.InnerClients;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.metrics.ThreadSummary;
import moldau.streams.engine.store.ThreadMemory;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.Surroundings;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One thread of an application, from its start to its end: takes and gives up tasks as the group says, has them do
/// their [TaskWork] meanwhile, and begins anew after a mishap.
final class TaskLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskLoop.class);
    /// Programs say "never" with the largest number, which cannot be added to a time.
    static final long NEVER_MS = Long.MAX_VALUE / 2;
    /// How long a thread that ends may take for its last commit, or to tell the other instances.
    private static final long FAREWELL_MS = 10_000;

    private final Application application;
    private final ThreadWatch watch;
    private final String name;
    private final int number;
    private final Settings settings;
    private final Clock clock;
    private final StreamsMember member;
    private final ThreadMemory memory = new ThreadMemory(this::outputBytes);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ThreadMeters meters;
    private final ThreadSummary summary;
    private volatile TaskConsumer consumer;
    private volatile RecordSender sender;
    private volatile StoreRestorer restorer;
    private volatile Tasks tasks;
    private TaskWork work;
    private volatile boolean isEnding;
    private volatile boolean leavesGroup;
    /// Null unless the instance is being closed, and hands its tasks over.
    private volatile Departure departure;
    private final MoveProgress moves;
    private volatile boolean isPaused;
    private boolean isClosed;
    private volatile boolean isAssigned;
    /// Whether a failure has cut the last assignment short, so that only another rebalance makes it whole.
    private boolean isHalfObeyed;
    /// Whether the open transaction is to be given up before anything else is sent.
    private boolean mustAbort = true;
    /// What went wrong in a call from the consumer, to be thrown when it has returned.
    private Cleanup callbacks = new Cleanup();
    private final Outage outage;
    private final FollowUp followUp = new FollowUp();

    TaskLoop(Application application, ThreadWatch watch, String name, int number) {
        this.application = application;
        this.watch = watch;
        this.name = name;
        this.number = number;
        this.settings = application.config().settings();
        this.clock = application.world().clock();
        this.meters = new ThreadMeters(application.metrics(), name, () -> watch.stateOf(this));
        this.summary =
                new ThreadSummary(name, meters, settings.get(StreamsSettings.LOG_SUMMARY_INTERVAL_MS), clock.nowMs());
        meters.showFilling(() -> shown().stream().filter(OpenTask::isRestoring).count(),
                () -> shown().stream().filter(OpenTask::isStandby).count(), () -> isPaused);
        this.outage = Outage.ofTasks(application);
        this.moves = new MoveProgress(application);
        this.member = new StreamsMember(application, () -> tasks.offsetSums(), this::announcement);
    }

    private Announcement announcement() {
        Announcement.Mood mood = departure != null ? Announcement.Mood.LEAVING
                : isPaused ? Announcement.Mood.PAUSED : Announcement.Mood.WORKING;
        return new Announcement(mood, application.claims().had(), isPaused ? Set.of() : restorer.ready(),
                isPaused ? Set.of() : member.assignment().directions().coming(), application.snapshots().address(),
                application.snapshots().fingerprint());
    }

    String name() {
        return name;
    }

    int number() {
        return number;
    }

    @Override
    public void run() {
        // Even a lambda takes memory, so these are made while there is some.
        AtomicBoolean isReplaced = new AtomicBoolean();
        Runnable abandon = () -> close(false);
        Runnable report = () -> {
            meters.close();
            application.claims().ended(number);
            application.ownTasks().ended(number);
            watch.ended(this, isReplaced.get());
        };
        try {
            isReplaced.set(endAfter(work()));
        } catch (Error unhandled) {
            // Not even the failure could be handled, as when the heap is full.
            application.helpers().fail(unhandled);
            HelperThreads.whenMemoryAllows(abandon);
        } finally {
            HelperThreads.whenMemoryAllows(report);
            ended.countDown();
        }
    }

    /// @return what is to follow on its failure; null if it was told to end
    private StreamThreadExceptionResponse work() {
        try {
            watch.changed(this, ThreadState.STARTING);
            open();
            while (!isEnding) turn();
            return null;
        } catch (Throwable thrown) {
            // Nobody needs to wait for it to come back.
            leavesGroup = true;
            return watch.failed(this, Refusals.forProgram(thrown));
        }
    }

    /// @return whether another thread is to take its place
    private boolean endAfter(StreamThreadExceptionResponse response) {
        boolean isReplaced = response == StreamThreadExceptionResponse.REPLACE_THREAD;
        isEnding = true;
        watch.changed(this, ThreadState.PENDING_SHUTDOWN);
        if (response == StreamThreadExceptionResponse.SHUTDOWN_APPLICATION) endApplication();
        if (response != null && !isReplaced) watch.shutDown();
        close(response == null);
        return isReplaced;
    }

    private void open() {
        InnerClients clients = application.clients();
        StreamsConfig config = application.config();
        consumer = StreamsGroupTasks.consumer(application, member, name, number);
        sender = new RecordSender(clients.producer(name, number, application.directory().processId()),
                config.productionExceptionHandler(), config.exactlyOnce());
        restorer = new StoreRestorer(application, clients.restoreConsumer(name), name, meters);
        tasks = new Tasks(application, consumer, sender, restorer, new Surroundings(
                config, null, memory.cache(), application.directory().path().toFile(), application.globals().stores(),
                application.metrics()), meters);
        work = new TaskWork(application, watch, consumer, sender, restorer, tasks, memory, meters);
        consumer.subscribe(application.inputs(), new Rebalances(), member);
    }

    /// What the group takes from this thread and gives to it.
    private final class Rebalances implements RebalanceListener {
        @Override
        public void revoked(Collection<TopicPartition> partitions) {
            if (isClosed) return;
            watch.changed(TaskLoop.this, ThreadState.PARTITIONS_REVOKED);
            member.dropInputs(partitions::contains);
            callbacks.run(() -> letGo(partitions));
        }

        @Override
        public void assigned(Collection<TopicPartition> partitions) {
            if (isClosed) return;
            watch.changed(TaskLoop.this, ThreadState.PARTITIONS_ASSIGNED);
            member.dropInputs(Predicate.not(consumer.assignment()::contains));
            // They wait for their tasks, which say where to begin. Until then the consumer is not to choose.
            consumer.pause(partitions);
            for (TopicPartition each : partitions) consumer.seek(each, 0);
            if (!callbacks.hasFailed()) callbacks.run(() -> letGo(List.of()));
            callbacks.run(TaskLoop.this::obey);
        }

        @Override
        public void lost(Collection<TopicPartition> partitions) {
            if (isClosed) return;
            LOG.warn("{} was removed from its group, and restarts its tasks", name);
            callbacks.run(TaskLoop.this::dropTasks);
        }
    }

    /// Commits, and gives up the tasks that the last assignment does not have.
    private void letGo(Collection<TopicPartition> revoked) {
        if (tasks.wouldLoseWork(member.active())) commitRevoked(revoked);
        try {
            if (work.closeProcessors(member.active())) commitRevoked(revoked);
        } catch (TimeoutException | Unreachable | TaskCorruptedException failure) {
            // Without their processors the tasks cannot go on, even if the group gives them back.
            throw new TaskMigratedException("What processors wrote as they closed could not be committed", failure);
        }
        tasks.assign(member.active(), member.assignment().standby());
        for (TopicPartition each : consumer.assignment()) {
            if (tasks.reader(each) == null) consumer.pause(List.of(each));
        }
    }

    private void commitRevoked(Collection<TopicPartition> revoked) {
        if (!work.commit(deleted(revoked))) {
            throw new TaskMigratedException("The group rejected the commit for the tasks that are being revoked");
        }
    }

    /// Those of the partitions whose topics do not exist any more.
    private Set<TopicPartition> deleted(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) return Set.of();
        Set<String> existing = application.topics().partitions().keySet();
        return partitions.stream().filter(each -> !existing.contains(each.topic())).collect(Collectors.toSet());
    }

    private void obey() {
        isHalfObeyed = true;
        ThreadAssignment assignment = member.assignment();
        switch (assignment.error()) {
            case ThreadAssignment.NONE -> { }
            case ThreadAssignment.SHUT_DOWN -> {
                LOG.error("An instance of the application has failed and requested that all instances shut down");
                watch.shutDown();
            }
            default -> member.throwRefusal();
        }
        followUp.assigned(assignment.nextRebalanceMs(), clock.wallMs());
        if (member.isLeaving()) departure.answered(assignment.directions().leave(), clock.nowMs());
        else application.claims().assigned(number, member.active().keySet(), assignment.directions().coming());
        application.ownTasks().assigned(number, member.active().keySet(), assignment.directions().coming());
        application.hosts().learn(assignment);
        watch.isMember(this, consumer.membership().memberId());
        isAssigned = true;
        application.learnCounts();
        isHalfObeyed = false;
    }

    /// Closes all tasks without a commit. Whoever gets them does again what they did since the last one.
    private void dropTasks() {
        isAssigned = false;
        mustAbort = true;
        tasks.closeAll(false);
    }

    private void turn() {
        long beganMs = clock.nowMs();
        try {
            stepWithinLogs();
            outage.end();
        } catch (TaskMigratedException gone) {
            LOG.warn("{} restarts its tasks: {}", name, gone.getMessage());
            beginAnew();
        } catch (TaskCorruptedException corrupted) {
            LOG.warn("{} rebuilds the state of {}", name, corrupted.corruptedTasks());
            revive(corrupted.corruptedTasks());
        } catch (TimeoutException | Unreachable silent) {
            // Without tasks it waits for the cluster however long that takes.
            if (tasks.all().isEmpty()) outage.end();
            boolean isOver = !outage.allowsRetry(beganMs) && !tasks.all().isEmpty();
            if (isOver || Thread.currentThread().isInterrupted()) throw silent;
            LOG.warn("{} tries again: {}", name, silent.getMessage());
            // It may have kept tasks that the group has taken away.
            if (tasks.isUpsetBy(member.active())) beginAnew();
            else if (isHalfObeyed) consumer.rejoin();
            isHalfObeyed = false;
        } catch (RuntimeException failure) {
            if (!tasks.hasCorruptStore()) throw failure;
            LOG.debug("{} failed because of a corrupt store", name, failure);
        }
        if (tasks.hasCorruptStore()) revive(Set.of());
    }

    /// As [Tasks#revive].
    private void revive(Set<TaskId> corrupted) {
        mustAbort = true;
        watch.changed(this, ThreadState.PARTITIONS_ASSIGNED);
        tasks.revive(corrupted);
        // The failure may have kept the thread from giving up tasks in a rebalance.
        if (!tasks.isAssigned(member.active())) beginAnew();
    }

    private void beginAnew() {
        dropTasks();
        consumer.rejoin();
    }

    private void stepWithinLogs() {
        try {
            step();
        } catch (InvalidOffsetException invalid) {
            tasks.recover(invalid);
        } catch (Refused refused) {
            if (!(refused.getCause() instanceof InvalidOffsetException invalid)) throw refused;
            tasks.recover(invalid);
        }
    }

    private void step() {
        abortIfDue();
        boolean isResting = departure != null && !depart();
        if (isEnding) return;
        boolean isRestoring = !isPaused && tasks.isRestoring();
        receive(isRestoring ? Duration.ZERO : isResting ? TaskWork.BESIDE : work.patience(isPaused));
        if (isEnding) return;
        abortIfDue();
        // Another thread may resume the instance meanwhile, and no changelog is read before its store is checked.
        boolean staysPaused = isPaused;
        if (tasks.isWaiting()) tasks.open();
        tasks.followPause(staysPaused);
        work.restore(staysPaused, member.assignment().directions().coming());
        if (isAssigned && !tasks.isWaitingToRun() && !tasks.isRestoring()) watch.changed(this, ThreadState.RUNNING);
        if (!isPaused && !isResting) work.process();
        work.regulate();
        work.commitInTime();
        if (followUp.isDue(clock.wallMs(), watch::haveCopiesCaughtUp) || member.haveTopicsChanged()) consumer.rejoin();
        sender.takeDropped().forEach(tasks::countDropped);
        sender.check();
        tasks.watchChangelogs();
        summary.logIfDue(clock.nowMs());
    }

    /// @return whether the tasks are to process records meanwhile
    private boolean depart() {
        if (departure.isAwaited() && moves.hasAdvanced(clock.nowMs())) departure.progressed(clock.nowMs());
        Departure.Next next = departure.next(clock.nowMs(), consumer.isSettled());
        switch (next) {
            case WORK, REST -> { }
            case ASK -> {
                work.commit(Set.of());
                consumer.rejoin();
            }
            case LEAVE -> end(true);
            case LEAVE_EARLY -> {
                LOG.info("{} leaves its group before the other instances have all of its state", name);
                end(true);
            }
            case LEAVE_UNANSWERED -> {
                LOG.info("{} leaves its group without a handover: the group did not rebalance in time", name);
                end(true);
            }
            case GIVE_UP -> {
                LOG.info("{} shuts down with its tasks: no other instance took them over in time", name);
                end(false);
            }
        }
        return next == Departure.Next.WORK;
    }

    private void abortIfDue() {
        if (mustAbort) sender.giveUp();
        mustAbort = false;
    }

    private void receive(Duration timeout) {
        work.receive(timeout);
        if (!callbacks.hasFailed()) return;
        Cleanup failed = callbacks;
        callbacks = new Cleanup();
        failed.rethrow();
    }

    /// Commits as soon as the group is through with a rebalance, if there is one.
    private void commitAtTheEnd() {
        long untilMs = clock.nowMs() + FAREWELL_MS;
        while (!work.commit(Set.of())) {
            if (clock.nowMs() > untilMs) throw new TimeoutException("The group is still rebalancing");
            receive(Duration.ofMillis(10));
        }
    }

    /// Ends the loop, soon. Callable from any thread, as are the methods up to [#pause].
    ///
    /// @param leavesGroup whether others are to have the tasks at once, rather than when this instance
    ///     does not come back within `session.timeout.ms`
    void end(boolean leavesGroup) {
        if (leavesGroup) this.leavesGroup = true;
        isEnding = true;
        if (consumer != null) consumer.wakeup();
    }

    /// As [#end], when its [Departure] is over.
    void handOver(long patienceMs, long limitMs, boolean leavesGroup) {
        if (leavesGroup) this.leavesGroup = true;
        departure = new Departure(clock.nowMs(), patienceMs, limitMs);
        if (consumer != null) consumer.wakeup();
    }

    boolean isEnding() {
        return isEnding;
    }

    /// @return false if it has not ended within this time
    boolean awaitEnd(long timeoutMs) throws InterruptedException {
        return ended.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /// Whether it has an assignment, and has opened all active tasks of it.
    boolean hasOpenedItsTasks() {
        return isAssigned && shown().stream().noneMatch(OpenTask::isRestoring);
    }

    /// Whether it knows that the group has no other instance.
    boolean isAlone() {
        return member.isAlone();
    }

    /// Whether there is somebody to hand tasks over to. The broker of a streams group moves them at once.
    boolean mayHandOver() {
        return !member.isAlone() && !member.isInStreamsGroup();
    }

    /// How far changelogs have been read that are being read now.
    Map<TopicPartition, Long> applied() {
        return restorer == null ? Map.of() : restorer.applied();
    }

    /// Adds what its clients count.
    void addClientMetrics(Map<MetricName, Metric> all) {
        if (consumer != null) all.putAll(consumer.metrics());
        if (restorer != null) all.putAll(restorer.metrics());
        if (sender != null) all.putAll(sender.metrics());
    }

    ThreadMemory memory() {
        return memory;
    }

    private long outputBytes() {
        return sender == null ? 0 : sender.heldBytes();
    }

    /// The tasks that the thread has.
    List<OpenTask> shown() {
        return tasks == null ? List.of() : tasks.shown();
    }

    void pause(boolean isPaused) {
        this.isPaused = isPaused;
    }

    /// Asks all instances of the application to end, by the group: it hears of it with the next rebalance.
    private void endApplication() {
        if (tasks == null) return;
        quietly("close its tasks", this::dropTasks);
        isClosed = true;
        quietly("ask the other instances to shut down", () -> {
            member.askForTheEnd();
            consumer.pause(consumer.assignment());
            consumer.rejoin();
            long untilMs = clock.nowMs() + FAREWELL_MS;
            while (member.assignment().error() != ThreadAssignment.SHUT_DOWN && clock.nowMs() < untilMs) {
                consumer.poll(Duration.ofMillis(settings.get(StreamsSettings.POLL_MS)));
            }
        });
    }

    private void close(boolean isClean) {
        boolean isCommitted = isClean && work != null
                && quietly("commit at shutdown; records since the last commit will be processed again",
                        this::commitAtTheEnd)
                && closeProcessors();
        isClosed = true;
        if (tasks != null) quietly("close a task", () -> tasks.closeAll(isCommitted));
        if (restorer != null) quietly("close its changelog reader", restorer::close);
        if (sender != null) quietly("close its producer", sender::close);
        if (consumer != null) quietly("close its consumer", this::closeConsumer);
    }

    /// @return false if the stores may have changes of a transaction that was not committed
    private boolean closeProcessors() {
        return quietly("close its processors and commit what they wrote", () -> {
            if (work.closeProcessors(Map.of())) commitAtTheEnd();
        }) || !application.config().exactlyOnce();
    }

    private void closeConsumer() {
        if (!leavesGroup) {
            consumer.closeInGroup();
            return;
        }
        ConsumerGroupMetadata membership = consumer.membership();
        consumer.close();
        // A static member does not leave by itself.
        if (membership.groupInstanceId().isPresent() && !membership.memberId().isEmpty()) {
            application.admin().groups().remove(application.id(), List.of(membership.memberId()));
        }
        watch.isMember(this, null);
    }

    /// Takes a step of ending, which nothing that is thrown may keep the next one from.
    ///
    /// @return whether it worked
    private boolean quietly(String what, Runnable step) {
        try {
            step.run();
            return true;
        } catch (Throwable failure) {
            LOG.error("{} could not {}", name, what, failure);
            return false;
        }
    }
}
