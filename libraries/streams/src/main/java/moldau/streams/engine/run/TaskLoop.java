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
import moldau.streams.engine.clients.InnerClients;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.metrics.ThreadSummary;
import moldau.streams.engine.store.ThreadMemory;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.TaskEnvironment;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The main loop of a stream thread. It opens and closes tasks as the group assigns them, runs their [TaskWork], and
/// restarts them after recoverable failures.
final class TaskLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskLoop.class);
    /// The cap for intervals. Applications configure "never" as `Long.MAX_VALUE`, which overflows when added to a time.
    static final long NEVER_MS = Long.MAX_VALUE / 2;
    /// How long a stopping thread may take for its final commit, or to request the shutdown of the other instances.
    private static final long SHUTDOWN_TIMEOUT_MS = 10_000;

    private final Application application;
    private final ThreadListener watch;
    private final String name;
    private final int number;
    private final Settings settings;
    private final Clock clock;
    private final StreamsMember member;
    private final TopologyRollout rollout;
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
    private volatile Handover departure;
    private final MoveProgress moves;
    private volatile boolean isPaused;
    private boolean isClosed;
    private volatile boolean isAssigned;
    /// Whether a failure interrupted applying the last assignment, so that another rebalance is needed.
    private boolean isPartlyApplied;
    /// Whether the open transaction must be aborted before anything else is sent.
    private boolean mustAbort = true;
    /// Collects exceptions from rebalance callbacks, which are rethrown when the poll has returned.
    private Cleanup callbacks = new Cleanup();
    private final Outage outage;
    private final FollowUpRebalance followUp = new FollowUpRebalance();

    TaskLoop(Application application, ThreadListener watch, String name, int number) {
        this.application = application;
        this.watch = watch;
        this.name = name;
        this.number = number;
        this.settings = application.settings();
        this.clock = application.world().clock();
        this.meters = new ThreadMeters(application.metrics(), name, application.directory().processId().toString(),
                () -> watch.stateOf(this));
        this.summary =
                new ThreadSummary(name, meters, settings.get(StreamsSettings.LOG_SUMMARY_INTERVAL_MS), clock.nowMs());
        meters.showFilling(() -> shown().stream().filter(OpenTask::isRestoring).count(),
                () -> shown().stream().filter(OpenTask::isStandby).count(), () -> isPaused);
        this.outage = Outage.ofTasks(application);
        this.moves = new MoveProgress(application);
        this.member = new StreamsMember(application, () -> tasks.offsetSums(), this::announcement);
        this.rollout = new TopologyRollout(application, member);
    }

    private Announcement announcement() {
        Announcement.Mood mood = departure != null ? Announcement.Mood.LEAVING
                : isPaused ? Announcement.Mood.PAUSED : Announcement.Mood.WORKING;
        return new Announcement(mood, application.claims().had(), isPaused ? Set.of() : restorer.ready(),
                isPaused ? Set.of() : member.assignment().directions().coming(), application.snapshots().address(),
                application.snapshots().fingerprint(), rollout.storeNames());
    }

    String name() {
        return name;
    }

    int number() {
        return number;
    }

    @Override
    public void run() {
        // These lambdas are allocated up front, because they must also run after an OutOfMemoryError.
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

    /// @return the uncaught exception handler's response if the thread failed; null after a normal shutdown
    private StreamThreadExceptionResponse work() {
        try {
            watch.changed(this, ThreadState.STARTING);
            open();
            while (!isEnding) turn();
            return null;
        } catch (Throwable thrown) {
            // A failed thread does not come back, so the group should not wait for it.
            leavesGroup = true;
            return watch.failed(this, ClientErrors.forProgram(thrown));
        }
    }

    /// Shuts the thread down, and returns whether a new thread should replace it.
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
        tasks = new Tasks(application, consumer, sender, restorer, new TaskEnvironment(
                config, null, memory.cache(), application.directory().path().toFile(), application.globals().stores(),
                application.metrics()), meters);
        work = new TaskWork(application, watch, consumer, sender, restorer, tasks, memory, meters);
        consumer.subscribe(application.inputs(), new Rebalances(), member);
    }

    /// The rebalance listener of the thread's main consumer.
    private final class Rebalances implements RebalanceListener {
        @Override
        public void revoked(Collection<TopicPartition> partitions) {
            if (isClosed) return;
            watch.changed(TaskLoop.this, ThreadState.PARTITIONS_REVOKED);
            member.dropInputs(partitions::contains);
            callbacks.run(rollout::setUnknownTasksAside);
            callbacks.run(() -> releaseRevoked(partitions));
        }

        @Override
        public void assigned(Collection<TopicPartition> partitions) {
            if (isClosed) return;
            watch.changed(TaskLoop.this, ThreadState.PARTITIONS_ASSIGNED);
            member.dropInputs(Predicate.not(consumer.assignment()::contains));
            // New partitions stay paused until their tasks seek. The dummy position prevents an automatic offset reset.
            consumer.pause(partitions);
            for (TopicPartition each : partitions) consumer.seek(each, 0);
            callbacks.run(rollout::setUnknownTasksAside);
            if (!callbacks.hasFailed()) callbacks.run(() -> releaseRevoked(List.of()));
            callbacks.run(TaskLoop.this::applyAssignment);
        }

        @Override
        public void lost(Collection<TopicPartition> partitions) {
            if (isClosed) return;
            LOG.warn("{} was removed from its group, and restarts its tasks", name);
            callbacks.run(TaskLoop.this::dropTasks);
        }
    }

    /// Commits and releases the tasks that the last assignment has revoked.
    private void releaseRevoked(Collection<TopicPartition> revoked) {
        if (tasks.wouldLoseWork(member.active())) commitRevoked(revoked);
        try {
            if (work.closeProcessors(member.active())) commitRevoked(revoked);
        } catch (TimeoutException | Unreachable | TaskCorruptedException failure) {
            // Without their processors the tasks cannot go on, even if the group gives them back.
            throw new TaskMigratedException("What processors wrote as they closed could not be committed", failure);
        }
        tasks.assign(member.active(), member.standby());
        for (TopicPartition each : consumer.assignment()) {
            if (tasks.reader(each) == null) consumer.pause(List.of(each));
        }
    }

    private void commitRevoked(Collection<TopicPartition> revoked) {
        if (!work.commit(deleted(revoked))) {
            throw new TaskMigratedException("The group rejected the commit for the tasks that are being revoked");
        }
    }

    /// Returns the partitions whose topics no longer exist.
    private Set<TopicPartition> deleted(Collection<TopicPartition> partitions) {
        if (partitions.isEmpty()) return Set.of();
        Set<String> existing = application.topics().partitions().keySet();
        return partitions.stream().filter(each -> !existing.contains(each.topic())).collect(Collectors.toSet());
    }

    private void applyAssignment() {
        isPartlyApplied = true;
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
        if (member.isInStreamsGroup()) application.ownTasks().assignedByBroker(number, member.active().keySet());
        else application.ownTasks().assigned(number, member.active().keySet(), assignment.directions().coming());
        application.learnHosts(assignment);
        watch.isMember(this, consumer.membership().memberId());
        isAssigned = true;
        application.learnCounts();
        isPartlyApplied = false;
    }

    /// Closes all tasks without committing. Their next owner reprocesses the input since the last commit.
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
            restartTasks();
        } catch (TaskCorruptedException corrupted) {
            LOG.warn("{} rebuilds the state of {}", name, corrupted.corruptedTasks());
            revive(corrupted.corruptedTasks());
        } catch (TimeoutException | Unreachable silent) {
            // A thread without tasks waits for the cluster indefinitely.
            if (tasks.all().isEmpty()) outage.end();
            boolean isOver = !outage.allowsRetry(beganMs) && !tasks.all().isEmpty();
            if (isOver || Thread.currentThread().isInterrupted()) throw silent;
            LOG.warn("{} tries again: {}", name, silent.getMessage());
            // The failure may have left the thread with tasks that the group has revoked.
            if (tasks.isAffectedBy(member.active())) restartTasks();
            else if (isPartlyApplied) consumer.rejoin();
            isPartlyApplied = false;
        } catch (RuntimeException failure) {
            if (!tasks.hasCorruptStore()) throw failure;
            LOG.debug("{} failed because of a corrupt store", name, failure);
        }
        if (tasks.hasCorruptStore()) revive(Set.of());
    }

    /// Closes corrupted tasks so that they are reopened, and schedules an abort of the open transaction.
    private void revive(Set<TaskId> corrupted) {
        mustAbort = true;
        watch.changed(this, ThreadState.PARTITIONS_ASSIGNED);
        tasks.revive(corrupted);
        // The failure may have kept the thread from giving up tasks in a rebalance.
        if (!tasks.isAssigned(member.active())) restartTasks();
    }

    private void restartTasks() {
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
        // Read the flag once. A concurrent resume() must not let a changelog be read before its store is checked.
        boolean staysPaused = isPaused;
        if (tasks.isWaiting()) {
            rollout.createMissingTopics();
            tasks.open();
        }
        tasks.followPause(staysPaused);
        work.restore(staysPaused, member.assignment().directions().coming());
        if (isAssigned) application.placement().advance(member.isInStreamsGroup());
        if (isAssigned && !tasks.isWaitingToRun() && !tasks.isRestoring()) reportRunning();
        if (!isPaused && !isResting) work.process();
        work.regulate(isPaused || isResting);
        work.commitInTime();
        if (followUp.isDue(clock.wallMs(), watch::haveStandbysCaughtUp) || member.haveTopicsChanged()
                || rollout.isRebalanceDue()) {
            consumer.rejoin();
        }
        sender.takeDropped().forEach(tasks::countDropped);
        sender.check();
        tasks.watchChangelogs();
        summary.logIfDue(clock.nowMs());
    }

    private void reportRunning() {
        if (watch.stateOf(this) != ThreadState.RUNNING) {
            application.placement().awaitFirstAnswer(member.isInStreamsGroup());
        }
        watch.changed(this, ThreadState.RUNNING);
    }

    /// Advances the handover, and returns whether the tasks should keep processing records.
    private boolean depart() {
        if (departure.isAwaited() && moves.hasAdvanced(clock.nowMs())) departure.progressed(clock.nowMs());
        Handover.Next next = departure.next(clock.nowMs(), consumer.isSettled());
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
        return next == Handover.Next.WORK;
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

    /// Makes the final commit, waiting for a rebalance to complete if necessary.
    private void commitAtTheEnd() {
        long untilMs = clock.nowMs() + SHUTDOWN_TIMEOUT_MS;
        while (!work.commit(Set.of())) {
            if (clock.nowMs() > untilMs) throw new TimeoutException("The group is still rebalancing");
            receive(Duration.ofMillis(10));
        }
    }

    /// Requests that the thread stop. Callable from any thread, as are the methods up to [#pause].
    ///
    /// @param leavesGroup whether to leave the group, so that the tasks are reassigned immediately instead of after
    ///     `session.timeout.ms`
    void end(boolean leavesGroup) {
        if (leavesGroup) this.leavesGroup = true;
        isEnding = true;
        if (consumer != null) consumer.wakeup();
    }

    /// Requests that the thread hand its tasks over to other instances, and then stop.
    void handOver(long patienceMs, long limitMs, boolean leavesGroup) {
        if (leavesGroup) this.leavesGroup = true;
        departure = new Handover(clock.nowMs(), patienceMs, limitMs);
        if (consumer != null) consumer.wakeup();
    }

    /// Ends a handover that is in progress after this time at the latest.
    void limitHandover(long limitMs) {
        if (departure != null) departure.limit(clock.nowMs(), limitMs);
    }

    boolean isEnding() {
        return isEnding;
    }

    /// @return false if the thread has not stopped within the timeout
    boolean awaitEnd(long timeoutMs) throws InterruptedException {
        return ended.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /// Whether the thread has an assignment, and all its active tasks are running.
    boolean hasOpenedItsTasks() {
        return isAssigned && shown().stream().noneMatch(OpenTask::isRestoring);
    }

    /// Whether the thread knows that the group has no other instance.
    boolean isAlone() {
        return member.isAlone();
    }

    /// Whether a handover is possible. It needs another instance and a classic group, because the broker of a streams
    /// group moves tasks immediately.
    boolean mayHandOver() {
        return !member.isAlone() && !member.isInStreamsGroup();
    }

    /// Returns the next offset of each changelog that the thread is reading.
    Map<TopicPartition, Long> applied() {
        return restorer == null ? Map.of() : restorer.applied();
    }

    /// Adds the metrics of the thread's consumers and producer.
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

    /// Triggers a rebalance that tells all instances of the application to shut down.
    private void endApplication() {
        if (tasks == null) return;
        quietly("close its tasks", this::dropTasks);
        isClosed = true;
        quietly("ask the other instances to shut down", () -> {
            member.requestShutdown();
            consumer.pause(consumer.assignment());
            consumer.rejoin();
            long untilMs = clock.nowMs() + SHUTDOWN_TIMEOUT_MS;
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
        // A static member does not leave the group on close, so it is removed explicitly.
        if (membership.groupInstanceId().isPresent() && !membership.memberId().isEmpty()) {
            application.admin().groups().remove(application.id(), List.of(membership.memberId()));
        }
        watch.isMember(this, null);
    }

    /// Runs a shutdown step and only logs its failure, so that the following steps still run.
    ///
    /// @return whether the step succeeded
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
