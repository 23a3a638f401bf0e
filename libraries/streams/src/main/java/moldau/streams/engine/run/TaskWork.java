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
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.metrics.ThreadMeters;
import moldau.streams.engine.store.ThreadMemory;
import moldau.streams.engine.task.Cleanup;
import moldau.streams.engine.task.StreamTask;
import moldau.streams.processor.TaskId;

/// Schedules and performs a thread's work on its tasks: polling, restoring, processing and committing.
final class TaskWork {
    /// A short poll timeout, used so that restoration does not block running tasks for long.
    static final Duration BESIDE = Duration.ofMillis(20);
    /// How long running tasks yield to an active task that is almost restored, and the poll timeout during that time.
    private static final long TAIL_MS = 500;
    private static final Duration TAIL_WAIT = Duration.ofMillis(50);
    /// The interval between reports of active tasks' restore progress. A shorter restoration is not reported.
    private static final long RESTORE_REPORT_MS = 3_000;
    /// The longest time between two looks at the commit interval and the group, however long `poll.ms` is.
    private static final long SLICE_MS_MAX = 100;
    /// A turn also ends after this many records, so that the limits of memory are checked in time.
    private static final int TURN_RECORDS_MAX = 1_000;
    private static final long MOVE_REPORT_MS = 500;
    private static final long IDLE_SEND_MS = 5;
    /// A poll that returns this many records suggests that more input is waiting.
    private static final int MANY_RECORDS = 500;
    /// Without transactions, pending store changes are written when they reach this size, even before a commit.
    private static final long PERSIST_BYTES = 8 << 20;
    /// Queries that wait for a cache flush shorten the commit interval to this.
    private static final long AWAITED_COMMIT_MS = 1_000;

    private final Application application;
    private final ThreadListener watch;
    private final TaskConsumer consumer;
    private final RecordSender sender;
    private final StoreRestorer restorer;
    private final Tasks tasks;
    private final ThreadMemory memory;
    private final ThreadMeters meters;
    private final TaskCommitter committer;
    private final RepartitionPurger purger;
    private final ChangelogTrimmer trimmer;
    private final Settings settings;
    private final Clock clock;
    private final LongSupplier programClock;
    private final long commitMs;
    private final boolean sendsWhenIdle;
    private final long sliceMs;
    private final TurnTimer turn;
    /// The index of the task whose turn is next.
    private int nextTask;
    private long commitAtMs;
    private long standbyAtMs;
    private long restoreReportAtMs;
    private long moveReportAtMs;
    private long sentAtMs;
    private int polledCount;

    TaskWork(Application application, ThreadListener watch, TaskConsumer consumer, RecordSender sender,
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
        this.trimmer = new ChangelogTrimmer(application);
        this.settings = application.settings();
        this.clock = application.world().clock();
        this.committer = new TaskCommitter(consumer, sender, clock, application.config().exactlyOnce());
        this.programClock = application.hooks().wallMs();
        this.commitMs = Math.min(application.config().commitIntervalMs(), TaskLoop.NEVER_MS);
        this.sliceMs = Math.clamp(settings.get(StreamsSettings.POLL_MS), TurnTimer.TURN_MS, SLICE_MS_MAX);
        this.turn = new TurnTimer(application.world());
        this.sendsWhenIdle = application.clients().sendsWhenIdle();
    }

    /// Polls the main consumer, and adds the records to their tasks' queues.
    void receive(Duration timeout) {
        long fromNanos = clock.nowNanos();
        List<PolledRecords> came = consumer.poll(sendInTime(timeout));
        long pollNanos = clock.nowNanos() - fromNanos;
        application.metrics().tick(clock.nowMs());
        polledCount = 0;
        // The consumer's position is past all polled records, so if one task fails, the others must still get theirs.
        Cleanup adding = new Cleanup();
        for (PolledRecords each : came) {
            HeldTask reader = tasks.reader(each.partition());
            // The task has been closed. It fetches these records again when it is reopened.
            if (reader == null) {
                consumer.pause(List.of(each.partition()));
                continue;
            }
            polledCount += each.records().size();
            reader.progress.received(each.partition(), each.records().getLast().offset());
            adding.run(() -> reader.task.add(each.partition(), each.records()));
        }
        meters.polled(polledCount, pollNanos);
        adding.rethrow();
    }

    /// Sends lingering output early if the thread keeps up with its input, because batches would not fill anyway. Small
    /// requests are expensive, so this happens at most every few milliseconds.
    ///
    /// @return the timeout for the next poll
    private Duration sendInTime(Duration timeout) {
        if (!sendsWhenIdle || !sender.isHolding()) return timeout;
        long nowMs = clock.nowMs();
        long leftMs = sentAtMs + IDLE_SEND_MS - nowMs;
        if (leftMs <= 0 && polledCount < MANY_RECORDS) {
            sentAtMs = nowMs;
            sender.sendNow();
            return timeout;
        }
        long waitMs = leftMs > 0 ? leftMs : IDLE_SEND_MS;
        return timeout.toMillis() < waitMs ? timeout : Duration.ofMillis(waitMs);
    }

    /// Returns the poll timeout: the time until the next punctuation, commit or other pending work.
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
            tasks.wipeThoseAtOddsWithLogs();
            if (restorer.hasCaughtUp()) {
                tasks.standbysCaughtUp();
                watch.standbysCaughtUp();
            }
        }
        if (nowMs >= moveReportAtMs) {
            moveReportAtMs = nowMs + MOVE_REPORT_MS;
            tasks.reportMoves(coming);
        }
        tasks.startComplete(isPaused);
        if (!isUrgent) {
            restoreReportAtMs = nowMs + RESTORE_REPORT_MS;
        } else if (nowMs >= restoreReportAtMs) {
            restoreReportAtMs = nowMs + RESTORE_REPORT_MS;
            tasks.publishRestoreProgress();
        }
    }

    /// Keeps restoring for the same time slice that running tasks get. With only one fetch per loop
    /// iteration, restoration would reach only a few megabytes per second.
    private void readOn(Set<TaskId> coming, long sinceMs) {
        boolean hasMore = true;
        while (hasMore) {
            tasks.startComplete(false);
            long nowMs = clock.nowMs();
            if (restorer.hasTail() && nowMs < sinceMs + TAIL_MS) hasMore = restorer.step(TAIL_WAIT);
            else if (nowMs >= sinceMs + sliceMs) return;
            else if (tasks.isRestoring() || restorer.isBehind(coming)) hasMore = restorer.step(BESIDE);
            else hasMore = restorer.isBehind() && restorer.step(Duration.ZERO);
        }
    }

    /// Processes the running tasks round-robin, until all are out of records or it is time to poll or commit.
    void process() {
        if (isFull()) return;
        long untilMs = clock.nowMs() + sliceMs;
        List<HeldTask> all = List.copyOf(tasks.all());
        // A task that this call does not come to keeps the next poll from waiting.
        for (HeldTask each : all) each.isBusy = true;
        boolean isAnyBusy;
        do {
            isAnyBusy = false;
            for (int i = 0; i < all.size(); i++) {
                nextTask %= all.size();
                HeldTask next = all.get(nextTask++);
                if (!next.isRunning() || !next.isBusy) continue;
                isAnyBusy |= process(next);
                // One slow record in each of many tasks would outlast a transaction too.
                if (clock.nowMs() >= untilMs) return;
            }
        } while (isAnyBusy && !isFull() && !isCommitRequested());
        if (!isAnyBusy) nextTask = 0;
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
        // A task with several inputs must know which of them lag, so that it can wait for their records.
        if (task.inputs().size() > 1) {
            for (TopicPartition each : task.inputs()) task.caughtUp(each, consumer.lag(each) == 0);
        }
        long nowMs = programClock.getAsLong();
        long fromNanos = clock.nowNanos();
        int count = 0;
        long punctuatedNanos = 0;
        boolean isOver = false;
        if (task.bufferedBytes() > 0) {
            turn.start();
            task.meters().beginTurn();
        }
        while (!isOver && task.process(nowMs)) {
            count++;
            if (task.isPunctuationDue()) punctuatedNanos += punctuate(task, nowMs);
            isOver = turn.hasRung() || count == TURN_RECORDS_MAX || task.commitWanted() && consumer.isSettled();
        }
        long nanos = clock.nowNanos() - fromNanos;
        held.isBusy = isOver;
        held.progress.idle(count == 0, nowMs);
        task.meters().tookTurn(count, nanos - punctuatedNanos);
        meters.processed(count, nanos - punctuatedNanos);
        if (task.isPunctuationDue() || task.nextPunctuationMs() <= nowMs) punctuate(task, nowMs);
        task.reportDrops(clock.nowMs());
        return held.isBusy;
    }

    /// Runs the task's pending punctuators, and returns the elapsed nanoseconds.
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

    /// Pauses the input partitions that have too many buffered records, and resumes the others.
    void regulate(boolean isPaused) {
        int most = settings.get(StreamsSettings.BUFFERED_RECORDS_PER_PARTITION);
        long bufferedBytes = 0;
        long readyBytes = 0;
        for (HeldTask each : tasks.all()) {
            bufferedBytes += each.task.bufferedBytes();
            if (each.isBusy || isPaused) readyBytes += each.task.bufferedBytes();
        }
        memory.holds(tasks.uncommittedBytes(), bufferedBytes);
        if (memory.isEnoughInput(bufferedBytes)) most = 0;
        for (HeldTask each : tasks.all()) {
            if (!each.isRunning()) continue;
            for (TopicPartition input : each.task.inputs()) {
                if (each.task.buffered(input) > most || waitsForRoom(input, readyBytes)) {
                    if (each.full.add(input)) consumer.pause(List.of(input));
                } else if (each.full.remove(input)) {
                    consumer.resume(List.of(input));
                }
            }
        }
    }

    /// Empty queues pause only while there is enough work, because a task may be waiting for one of them. An input that
    /// keeps up has twice the room, or it would wait until slow tasks have worked off their queues.
    private boolean waitsForRoom(TopicPartition input, long readyBytes) {
        return memory.isEnoughInput(readyBytes / 2)
                || memory.isEnoughInput(readyBytes) && consumer.lag(input) >= MANY_RECORDS;
    }

    void commitInTime() {
        if (!application.config().exactlyOnce() && isFull()) committer.persist(tasks.all());
        boolean isWanted = clock.nowMs() >= commitAtMs || isFull() || isCommitRequested() || isFlushDue();
        if (isWanted && commit(Set.of())) commitAtMs = clock.nowMs() + commitMs;
        purger.purge();
        trimmer.trim();
    }

    private boolean isFlushDue() {
        if (clock.nowMs() < commitAtMs - commitMs + AWAITED_COMMIT_MS) return false;
        for (HeldTask each : tasks.all()) if (each.isRunning() && each.task.isFlushAwaited()) return true;
        return false;
    }

    /// Closes the processors of running tasks that are revoked or whose input partitions change.
    ///
    /// @return whether they wrote anything as they closed, which needs one more commit
    boolean closeProcessors(Map<TaskId, Set<TopicPartition>> staying) {
        boolean hasWritten = false;
        for (HeldTask each : tasks.affectedBy(staying).toList()) {
            long before = sender.sentCount();
            each.task.closeProcessors();
            if (sender.sentCount() == before && !each.task.holdsChanges()) continue;
            each.task.progressed();
            hasWritten = true;
        }
        return hasWritten;
    }

    /// @return false if a rebalance currently prevents the commit
    boolean commit(Set<TopicPartition> deleted) {
        long fromNanos = clock.nowNanos();
        Map<TopicPartition, OffsetAndMetadata> done = committer.commit(tasks.all(), deleted);
        if (done == null) return false;
        if (done.isEmpty()) return true;
        meters.committed(clock.nowNanos() - fromNanos);
        done.forEach((input, next) -> tasks.reader(input).progress.committed(input, next.offset()));
        purger.committed(done);
        trimmer.committed(tasks.all());
        return true;
    }
}
