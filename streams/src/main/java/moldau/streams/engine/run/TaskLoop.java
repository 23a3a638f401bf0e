package moldau.streams.engine.run;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Clock;
import moldau.base.settings.Settings;
import moldau.client.Consumer;
import moldau.client.Producer;
import moldau.client.RebalanceListener;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.common.errors.TimeoutException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.StreamsSettings;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.store.Cache;
import moldau.streams.engine.task.Surroundings;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.errors.TaskMigratedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One thread of an application, from its start to its end: reads, has its tasks process what came,
/// commits; takes and gives up tasks as the group says.
final class TaskLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskLoop.class);
    /// Records a task processes before the next one has its turn.
    private static final int TURN_RECORDS = 1_000;
    /// How long changelogs are read at a time while tasks run, too.
    private static final Duration BESIDE = Duration.ofMillis(20);
    /// After it said that its copies are ready and still did not get their tasks, an instance says so again: the
    /// leader may have found them behind just then. The first time after so long, then after twice that.
    private static final long SAY_AGAIN_MS = 1_000;
    /// Between words on how far stores are that tasks wait for; what takes less is not worth one.
    private static final long TELL_FILLING_MS = 3_000;
    private static final long IDLE_SEND_MS = 5;
    /// That came at once, so that more are likely to wait.
    private static final int MANY_RECORDS = 500;
    /// How long a thread that fails may take to tell the other instances.
    private static final long FAREWELL_MS = 10_000;

    private final Application application;
    private final ThreadWatch watch;
    private final String name;
    private final int number;
    private final Settings settings;
    private final Clock clock;
    private final StreamsMember partaking;
    private final long commitMs;
    private final ThreadMeters meters;
    private volatile Consumer consumer;
    private RecordSender sender;
    private volatile StoreRestorer restoring;
    private volatile Tasks tasks;
    private TaskCommitter committing;
    private RepartitionPurger purging;
    private volatile boolean isEnding;
    private volatile boolean leavesGroup;
    private volatile boolean isPaused;
    private final Map<TopicPartition, OffsetAndMetadata> committed = new ConcurrentHashMap<>();
    private boolean isAssigned;
    private long commitAtMs;
    private long standbyAtMs;
    private long rejoinAtMs = ThreadAssignment.NEVER;
    private long tellFillingAtMs;
    private final boolean sendsWhenIdle;
    private long sentAtMs;
    private int cameCount;
    private boolean hasSaidReady;
    private long sayAgainMs = ThreadAssignment.NEVER;
    private long sayAgainAfterMs = SAY_AGAIN_MS;
    private long failingSinceMs = -1;

    TaskLoop(Application application, ThreadWatch watch, String name, int number) {
        this.application = application;
        this.watch = watch;
        this.name = name;
        this.number = number;
        this.settings = application.config().settings();
        this.clock = application.world().clock();
        this.commitMs = application.config().commitIntervalMs();
        this.meters = new ThreadMeters(name, clock.wallMs());
        this.sendsWhenIdle = application.clients().sendsWhenIdle();
        this.partaking = new StreamsMember(application, () -> tasks.offsetSums());
    }

    String name() {
        return name;
    }

    int number() {
        return number;
    }

    @Override
    public void run() {
        StreamThreadExceptionResponse response = null;
        try {
            watch.changed(this, ThreadState.STARTING);
            open();
            while (!isEnding) turn();
        } catch (Throwable thrown) {
            response = watch.failed(this, thrown);
            // Nobody needs to wait for it to come back.
            leavesGroup = true;
        }
        watch.changed(this, ThreadState.PENDING_SHUTDOWN);
        if (response == StreamThreadExceptionResponse.SHUTDOWN_APPLICATION) endApplication();
        close(response == null);
        if (response != null && response != StreamThreadExceptionResponse.REPLACE_THREAD) watch.shutDown();
        watch.ended(this, response == StreamThreadExceptionResponse.REPLACE_THREAD);
    }

    private void open() {
        InnerClientSettings clients = application.clients();
        consumer = Consumer.open(application.world(), clients.consumer(number));
        sender = new RecordSender(Producer.open(application.world(),
                clients.producer(number, application.directory().processId())),
                application.config().productionExceptionHandler(), application.config().exactlyOnce());
        sender.giveUp();
        restoring = new StoreRestorer(application,
                Consumer.open(application.world(), clients.restoreConsumer(number)),
                watch.restoreListener(), name);
        Cache cache = new Cache(application.cacheBytesPerThread());
        tasks = new Tasks(application, consumer, sender, restoring,
                new Surroundings(application.config(), null, cache,
                        application.directory().path().toFile(), application.globals().stores()));
        committing = new TaskCommitter(
                consumer, sender, application.id(), application.config().exactlyOnce());
        purging = new RepartitionPurger(application);
        consumer.subscribe(this::topics, new Moves(), partaking);
    }

    /// What the application reads now: patterns may match new topics.
    private Set<String> topics() {
        Set<String> topics = new TreeSet<>();
        for (SubTopology each : application.planNow().subTopologies()) {
            topics.addAll(each.sourceTopics());
            purging.of(each.repartitionTopics().keySet());
        }
        return topics;
    }

    /// What the group takes from this thread and gives to it.
    private final class Moves implements RebalanceListener {
        @Override
        public void revoked(Collection<TopicPartition> partitions) {
            watch.changed(TaskLoop.this, ThreadState.PARTITIONS_REVOKED);
            commit();
            tasks.closeReaders(partitions, partaking.orders().standby().keySet());
        }

        @Override
        public void assigned(Collection<TopicPartition> partitions) {
            watch.changed(TaskLoop.this, ThreadState.PARTITIONS_ASSIGNED);
            ThreadAssignment orders = partaking.orders();
            obey(orders);
            tasks.settle(partaking.active(), orders.standby());
            isAssigned = true;
            watch.isMember(TaskLoop.this, consumer.memberId());
        }

        @Override
        public void lost(Collection<TopicPartition> partitions) {
            LOG.warn("{} was taken for dead by its group, and begins anew with its tasks", name);
            tasks.closeAll(false);
            sender.giveUp();
        }
    }

    private void obey(ThreadAssignment orders) {
        switch (orders.error()) {
            case ThreadAssignment.NONE -> { }
            case ThreadAssignment.SHUT_DOWN -> {
                LOG.error("An instance of the application has failed and asks all to end");
                watch.shutDown();
            }
            default -> partaking.throwRefusal();
        }
        rejoinAtMs = orders.nextRebalanceMs();
        if (rejoinAtMs == ThreadAssignment.NEVER) {
            sayAgainMs = ThreadAssignment.NEVER;
            sayAgainAfterMs = SAY_AGAIN_MS;
        } else if (hasSaidReady) {
            sayAgainMs = clock.wallMs() + sayAgainAfterMs;
            sayAgainAfterMs *= 2;
        }
        hasSaidReady = false;
        application.hosts().learn(orders);
    }

    private void turn() {
        try {
            work();
            failingSinceMs = -1;
        } catch (TaskMigratedException gone) {
            LOG.warn("{} begins anew with its tasks: {}", name, gone.getMessage());
            tasks.closeAll(false);
            sender.giveUp();
            consumer.rejoin();
        } catch (TaskCorruptedException corrupted) {
            LOG.warn("{} makes the state of {} anew", name, corrupted.corruptedTasks());
            // One transaction has what all tasks did.
            if (application.config().exactlyOnce()) tasks.closeAll(false);
            sender.giveUp();
            tasks.wipe(corrupted.corruptedTasks());
        } catch (TimeoutException silent) {
            long nowMs = clock.nowMs();
            if (failingSinceMs < 0) failingSinceMs = nowMs;
            if (nowMs - failingSinceMs > settings.get(StreamsSettings.TASK_TIMEOUT_MS)) throw silent;
            LOG.warn("{} tries again: {}", name, silent.getMessage());
        }
    }

    private void work() {
        long nowMs = clock.wallMs();
        boolean isUrgent = restoring.isUrgent();
        receive(isUrgent ? Duration.ZERO : patience(nowMs));
        if (tasks.isWaiting()) tasks.settle(partaking.active(), partaking.orders().standby());
        restore(isUrgent);
        if (!isPaused) process();
        commitInTime();
        // Tasks wait to come here until their state has. No need to wait until the group looks.
        boolean isReady = rejoinAtMs != ThreadAssignment.NEVER
                && (watch.haveCopiesCaughtUp() || clock.wallMs() >= sayAgainMs);
        if (isReady || clock.wallMs() >= rejoinAtMs) {
            hasSaidReady = isReady;
            rejoinAtMs = ThreadAssignment.NEVER;
            consumer.rejoin();
        }
        sender.check();
    }

    private void receive(Duration timeout) {
        meters.polls.increment();
        List<Received> came = consumer.poll(sendInTime(timeout));
        cameCount = came.size();
        for (PolledRecords each : PolledRecords.of(came)) {
            tasks.reader(each.partition()).task.add(each.partition(), each.records());
        }
    }

    /// A thread that keeps up with its input has few results at a time, so they need not wait for others to go with
    /// them. Small requests are dear, so not more often than each few milliseconds.
    ///
    /// @return how long to wait for records
    private Duration sendInTime(Duration timeout) {
        if (!sendsWhenIdle || !sender.isHolding()) return timeout;
        long nowMs = clock.nowMs();
        long leftMs = sentAtMs + IDLE_SEND_MS - nowMs;
        if (leftMs <= 0 && cameCount < MANY_RECORDS) {
            sentAtMs = nowMs;
            sender.sendNow();
            return timeout;
        }
        long waitMs = leftMs > 0 ? leftMs : IDLE_SEND_MS;
        return timeout.toMillis() < waitMs ? timeout : Duration.ofMillis(waitMs);
    }

    /// How long to wait for records: until something else is due.
    private Duration patience(long nowMs) {
        long untilMs = Math.min(nowMs + settings.get(StreamsSettings.POLL_MS), commitAtMs);
        for (HeldTask each : tasks.all()) {
            if (each.isRunning()) untilMs = Math.min(untilMs, each.task.nextPunctuationMs());
        }
        return Duration.ofMillis(Math.max(0, untilMs - nowMs));
    }

    private void restore(boolean isUrgent) {
        long nowMs = clock.nowMs();
        if (!isUrgent && nowMs < standbyAtMs) return;
        standbyAtMs = nowMs + settings.get(StreamsSettings.POLL_MS);
        tasks.restore(isUrgent ? BESIDE : Duration.ZERO);
        if (!isUrgent) {
            tellFillingAtMs = nowMs + TELL_FILLING_MS;
        } else if (nowMs >= tellFillingAtMs) {
            tellFillingAtMs = nowMs + TELL_FILLING_MS;
            tasks.tellFilling();
        }
        if (restoring.hasCaughtUp(settings.get(StreamsSettings.ACCEPTABLE_RECOVERY_LAG))) {
            watch.copiesCaughtUp();
        }
        if (isAssigned && tasks.areRunning()) watch.changed(this, ThreadState.RUNNING);
    }

    private void process() {
        Set<HeldTask> idle = new HashSet<>();
        int running = 0;
        for (HeldTask each : tasks.all()) if (each.isRunning()) running++;
        long untilMs = clock.nowMs() + settings.get(StreamsSettings.POLL_MS);
        while (idle.size() < running && clock.nowMs() < untilMs) {
            for (HeldTask each : tasks.all()) {
                if (!each.isRunning() || idle.contains(each)) continue;
                long nowMs = clock.wallMs();
                tellLags(each);
                int count = 0;
                while (count < TURN_RECORDS && each.task.process(nowMs)) count++;
                meters.records.add(count);
                each.task.punctuate(nowMs);
                if (count < TURN_RECORDS) idle.add(each);
            }
        }
        regulate();
    }

    /// A task with several inputs waits for those that have more to come.
    private void tellLags(HeldTask task) {
        if (task.task.inputs().size() < 2) return;
        for (TopicPartition each : task.task.inputs()) {
            task.task.caughtUp(each, consumer.lag(each) == 0);
        }
    }

    /// Has the consumer wait with partitions of which many records are here already.
    private void regulate() {
        int most = settings.get(StreamsSettings.BUFFERED_RECORDS_PER_PARTITION);
        for (HeldTask each : tasks.all()) {
            if (!each.isRunning() || each.task.inputs().size() < 2) continue;
            for (TopicPartition input : each.task.inputs()) {
                if (each.task.buffered(input) > most) consumer.pause(Set.of(input));
                else consumer.resume(Set.of(input));
            }
        }
    }

    private void commitInTime() {
        boolean isWanted = clock.wallMs() >= commitAtMs;
        for (HeldTask each : tasks.all()) isWanted |= each.isRunning() && each.task.commitWanted();
        if (isWanted) commit();
    }

    /// @return false if the group takes no commits just now
    private boolean commit() {
        commitAtMs = clock.wallMs() + commitMs;
        long fromNanos = clock.nowNanos();
        Map<TopicPartition, OffsetAndMetadata> done = committing.commit(tasks.all());
        if (done == null) return false;
        if (!done.isEmpty()) {
            meters.commits.increment();
            meters.commitNanos.add(clock.nowNanos() - fromNanos);
            committed.putAll(done);
        }
        purging.committed(done);
        return true;
    }

    /// Commits as soon as the group has shared out, if it is about to.
    private void commitAtTheEnd() {
        long untilMs = clock.nowMs() + FAREWELL_MS;
        while (!commit()) {
            if (clock.nowMs() > untilMs) throw new TimeoutException("the group is still sharing out");
            receive(Duration.ofMillis(10));
        }
    }

    /// Ends the loop, soon. Callable from any thread.
    ///
    /// @param leavesGroup whether others are to have the tasks at once, rather than when this instance
    ///     does not come back within `session.timeout.ms`
    void end(boolean leavesGroup) {
        this.leavesGroup = leavesGroup;
        isEnding = true;
        if (consumer != null) consumer.wakeup();
    }

    /// How far changelogs have been read that are being read now.
    Map<TopicPartition, Long> applied() {
        StoreRestorer its = restoring;
        return its == null ? Map.of() : its.applied();
    }

    ThreadMeters meters() {
        return meters;
    }

    /// Of its partitions, also of those that have gone elsewhere since.
    Map<TopicPartition, OffsetAndMetadata> committed() {
        return committed;
    }

    /// The tasks that the thread has, for other threads.
    List<OpenTask> shown() {
        Tasks its = tasks;
        return its == null ? List.of() : its.shown();
    }

    void pause(boolean isPaused) {
        this.isPaused = isPaused;
    }

    /// Asks all instances of the application to end, by the group: it hears of it when it shares out
    /// anew.
    private void endApplication() {
        try {
            tasks.closeAll(false);
            partaking.askForTheEnd();
            consumer.rejoin();
            long untilMs = clock.nowMs() + FAREWELL_MS;
            while (partaking.orders().error() != ThreadAssignment.SHUT_DOWN && clock.nowMs() < untilMs) {
                consumer.poll(Duration.ofMillis(settings.get(StreamsSettings.POLL_MS)));
            }
        } catch (RuntimeException failure) {
            LOG.error("{} could not ask the other instances to end", name, failure);
        }
    }

    private void close(boolean clean) {
        boolean isCommitted = clean;
        if (tasks != null) {
            try {
                if (clean) commitAtTheEnd();
            } catch (RuntimeException failure) {
                isCommitted = false;
                LOG.warn("{} ends without a last commit: what it did since the one before is done again",
                        name, failure);
            }
            try {
                tasks.closeAll(isCommitted);
            } catch (RuntimeException failure) {
                LOG.error("{} could not close a task", name, failure);
            }
        }
        try {
            if (restoring != null) restoring.close();
            if (sender != null) sender.close();
            if (consumer == null) return;
            if (leavesGroup || !application.directory().isKept()) consumer.close();
            else consumer.closeInGroup();
        } catch (RuntimeException failure) {
            LOG.error("{} could not close its clients", name, failure);
        }
    }
}
