package moldau.streams.engine.run;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import moldau.base.Clock;
import moldau.base.settings.Settings;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.StreamsSettings;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.store.ThreadMemory;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;

/// What a thread does with the tasks that it has, and when each is due: reads their input, fills their stores, has
/// them process what came, commits.
final class TaskWork {
    /// How long changelogs are read at a time while tasks run, too.
    static final Duration BESIDE = Duration.ofMillis(20);
    /// How long running tasks wait for one that stands still and has little left to read, and that one for a fetch.
    private static final long TAIL_MS = 500;
    private static final Duration TAIL_WAIT = Duration.ofMillis(50);
    /// Between words on how far stores are that tasks wait for; what takes less is not worth one.
    private static final long TELL_FILLING_MS = 3_000;
    private static final long TELL_MOVES_MS = 500;
    private static final long IDLE_SEND_MS = 5;
    /// That came at once, so that more are likely to wait.
    private static final int MANY_RECORDS = 500;
    /// Without transactions changes need not wait for a commit, and are written when they take so much.
    private static final long PERSIST_BYTES = 8 << 20;

    private final Application application;
    private final ThreadWatch watch;
    private final TaskConsumer consumer;
    private final RecordSender sender;
    private final StoreRestorer restorer;
    private final Tasks tasks;
    private final ThreadMemory memory;
    private final ThreadMeters meters;
    private final TaskCommitter committer;
    private final RepartitionPurger purger;
    private final Settings settings;
    private final Clock clock;
    private final LongSupplier programClock;
    private final long commitMs;
    private final boolean sendsWhenIdle;
    private long commitAtMs;
    private long standbyAtMs;
    private long tellFillingAtMs;
    private long tellMovesAtMs;
    private long sentAtMs;
    private int cameCount;

    TaskWork(Application application, ThreadWatch watch, TaskConsumer consumer, RecordSender sender,
            StoreRestorer restorer, Tasks tasks, ThreadMemory memory, ThreadMeters meters) {
        this.application = application;
        this.watch = watch;
        this.consumer = consumer;
        this.sender = sender;
        this.restorer = restorer;
        this.tasks = tasks;
        this.memory = memory;
        this.meters = meters;
        this.purger = new RepartitionPurger(application);
        this.settings = application.config().settings();
        this.clock = application.world().clock();
        this.committer = new TaskCommitter(consumer, sender, clock, application.config().exactlyOnce());
        this.programClock = application.hooks().wallMs();
        this.commitMs = Math.min(application.config().commitIntervalMs(), TaskLoop.NEVER_MS);
        this.sendsWhenIdle = application.clients().sendsWhenIdle();
    }

    /// Polls, and queues what came with the tasks that read it.
    void receive(Duration timeout) {
        long fromNanos = clock.nowNanos();
        List<PolledRecords> came = consumer.poll(sendInTime(timeout));
        long pollNanos = clock.nowNanos() - fromNanos;
        application.metrics().tick(clock.nowMs());
        cameCount = 0;
        // The consumer has moved past all that came, so a failure of one task must not cost the others their records.
        Cleanup adding = new Cleanup();
        for (PolledRecords each : came) {
            HeldTask reader = tasks.reader(each.partition());
            // The task was dropped. It reads these records again when it is back.
            if (reader == null) {
                consumer.pause(List.of(each.partition()));
                continue;
            }
            cameCount += each.records().size();
            reader.progress.received(each.partition(), each.records().getLast().offset());
            adding.run(() -> reader.task.add(each.partition(), each.records()));
        }
        meters.polled(cameCount, pollNanos);
        adding.rethrow();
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
    Duration patience(boolean isPaused) {
        long waitMs = settings.get(StreamsSettings.POLL_MS);
        if (isPaused || isFull()) return Duration.ofMillis(waitMs);
        if (tasks.isWaiting()) waitMs = Math.min(waitMs, BESIDE.toMillis());
        if (restorer.isBehind()) waitMs = Math.min(waitMs, 1);
        long programMs = programClock.getAsLong();
        for (HeldTask each : tasks.all()) {
            if (!each.isRunning()) continue;
            if (each.isBusy) return Duration.ZERO;
            waitMs = Math.min(waitMs, each.task.nextPunctuationMs() - programMs);
            if (each.task.hasProgressed()) waitMs = Math.min(waitMs, Math.max(1, commitAtMs - clock.nowMs()));
        }
        return Duration.ofMillis(Math.max(0, waitMs));
    }

    /// Reads changelogs for a while, and starts the tasks whose stores are complete.
    ///
    /// @param coming tasks that the instance is to run once it has their state
    void restore(boolean isPaused, Set<TaskId> coming) {
        boolean isUrgent = !isPaused && tasks.isRestoring();
        long nowMs = clock.nowMs();
        if (!isPaused && (isUrgent || nowMs >= standbyAtMs || restorer.isBehind())) {
            standbyAtMs = nowMs + settings.get(StreamsSettings.POLL_MS);
            tasks.startComplete(false);
            restorer.step(isUrgent && tasks.isRestoring() ? BESIDE : Duration.ZERO);
            readOn(coming, nowMs);
            tasks.wipeThoseAheadOfLogs();
            if (restorer.hasCaughtUp()) {
                tasks.standbysCaughtUp();
                watch.copiesCaughtUp();
            }
        }
        if (nowMs >= tellMovesAtMs) {
            tellMovesAtMs = nowMs + TELL_MOVES_MS;
            tasks.tellMoves(coming);
        }
        tasks.startComplete(isPaused);
        if (!isUrgent) {
            tellFillingAtMs = nowMs + TELL_FILLING_MS;
        } else if (nowMs >= tellFillingAtMs) {
            tellFillingAtMs = nowMs + TELL_FILLING_MS;
            tasks.tellFilling();
        }
    }

    /// Running tasks have turns of `poll.ms`, and state that tasks wait for, to run or to move, gets as much: one fetch
    /// for each turn would be a few megabytes a second.
    private void readOn(Set<TaskId> coming, long sinceMs) {
        boolean hasMore = true;
        while (hasMore) {
            tasks.startComplete(false);
            long nowMs = clock.nowMs();
            if (restorer.hasTail() && nowMs < sinceMs + TAIL_MS) hasMore = restorer.step(TAIL_WAIT);
            else if (nowMs >= standbyAtMs) return;
            else if (tasks.isRestoring() || restorer.isBehind(coming)) hasMore = restorer.step(BESIDE);
            else hasMore = restorer.isBehind() && restorer.step(Duration.ZERO);
        }
    }

    /// Gives the tasks turns, until none has anything left to do or it is time to poll.
    void process() {
        if (isFull()) return;
        long untilMs = clock.nowMs() + settings.get(StreamsSettings.POLL_MS);
        boolean isFirst = true;
        boolean isAnyBusy;
        do {
            isAnyBusy = false;
            for (HeldTask each : tasks.all()) {
                if (each.isRunning() && (isFirst || each.isBusy)) isAnyBusy |= process(each);
            }
            isFirst = false;
        } while (isAnyBusy && clock.nowMs() < untilMs && !isFull() && !isCommitRequested());
    }

    /// Whether a processor has called `context.commit()`.
    private boolean isCommitRequested() {
        for (HeldTask each : tasks.all()) if (each.isRunning() && each.task.commitWanted()) return true;
        return false;
    }

    /// Whether changes of stores have to be written before more records are processed.
    private boolean isFull() {
        long bytesMax = memory.uncommittedBytesMax();
        if (!application.config().exactlyOnce()) bytesMax = Math.min(bytesMax, PERSIST_BYTES);
        return tasks.uncommittedBytes() > bytesMax && tasks.hasProgressed();
    }

    /// @return whether the task has more to do
    private boolean process(HeldTask held) {
        StreamTask task = held.task;
        // A task with several inputs waits for those that have more to come.
        if (task.inputs().size() > 1) {
            for (TopicPartition each : task.inputs()) task.caughtUp(each, consumer.lag(each) == 0);
        }
        long nowMs = programClock.getAsLong();
        long fromNanos = clock.nowNanos();
        int count = 0;
        long punctuatedNanos = 0;
        boolean stopsForCommit = false;
        while (!stopsForCommit && count < held.turnRecords && task.process(nowMs)) {
            count++;
            if (task.isPunctuationDue()) punctuatedNanos += punctuate(task, nowMs);
            stopsForCommit = task.commitWanted() && consumer.isSettled();
        }
        long nanos = clock.nowNanos() - fromNanos;
        held.tookTurn(count, nanos);
        held.isBusy |= stopsForCommit;
        held.progress.idle(count == 0, nowMs);
        task.meters().tookTurn(count, nanos - punctuatedNanos);
        meters.processed(count, nanos - punctuatedNanos);
        if (task.isPunctuationDue() || task.nextPunctuationMs() <= nowMs) punctuate(task, nowMs);
        return held.isBusy;
    }

    /// @return the nanoseconds that it took
    private long punctuate(StreamTask task, long nowMs) {
        long fromNanos = clock.nowNanos();
        boolean isCalled = task.punctuate(nowMs);
        long nanos = clock.nowNanos() - fromNanos;
        if (isCalled) {
            meters.punctuated(nanos);
            task.meters().punctuated(nanos);
        }
        return nanos;
    }

    /// Has the consumer wait with partitions of which many records are here already.
    void regulate() {
        int most = settings.get(StreamsSettings.BUFFERED_RECORDS_PER_PARTITION);
        long bufferedBytes = 0;
        for (HeldTask each : tasks.all()) bufferedBytes += each.task.bufferedBytes();
        memory.holds(tasks.uncommittedBytes(), bufferedBytes);
        if (memory.hasEnoughInput()) most = 0;
        for (HeldTask each : tasks.all()) {
            if (!each.isRunning()) continue;
            for (TopicPartition input : each.task.inputs()) {
                if (each.task.buffered(input) > most) {
                    if (each.full.add(input)) consumer.pause(List.of(input));
                } else if (each.full.remove(input)) {
                    consumer.resume(List.of(input));
                }
            }
        }
    }

    void commitInTime() {
        if (!application.config().exactlyOnce() && isFull()) committer.persist(tasks.all());
        boolean isWanted = clock.nowMs() >= commitAtMs || isFull() || isCommitRequested();
        if (isWanted && commit(Set.of())) commitAtMs = clock.nowMs() + commitMs;
        purger.purge();
    }

    /// Closes the processors of the running tasks that do not stay.
    ///
    /// @return whether they wrote anything as they closed, which needs one more commit
    boolean closeProcessors(Map<TaskId, Set<TopicPartition>> staying) {
        long atFirst = sender.sentCount();
        for (HeldTask each : tasks.upsetBy(staying).toList()) {
            long before = sender.sentCount();
            each.task.closeProcessors();
            if (sender.sentCount() > before) each.task.progressed();
        }
        return sender.sentCount() > atFirst;
    }

    /// @return false if the group takes no commits just now
    boolean commit(Set<TopicPartition> deleted) {
        long fromNanos = clock.nowNanos();
        Map<TopicPartition, OffsetAndMetadata> done = committer.commit(tasks.all(), deleted);
        if (done == null) return false;
        if (done.isEmpty()) return true;
        meters.committed(clock.nowNanos() - fromNanos);
        done.forEach((input, next) -> tasks.reader(input).progress.committed(input, next.offset()));
        purger.committed(done);
        return true;
    }
}
