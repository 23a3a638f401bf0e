package moldau.streams.engine.metrics;

import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import moldau.client.engine.metrics.MetricGroup;

/// The metrics of one stream thread. That thread updates them; any thread may read.
public final class ThreadMeters implements AutoCloseable {
    private static final double NANOS_A_MS = 1e6;

    private final MetricGroup group;
    private final MetricGroup filling;
    private final MetricGroup ofProcess;
    private final RecentValues pollMs;
    private final RecentValues polledRecords;
    private final RecentValues processMs;
    private final RecentValues processedRecords;
    private final RecentValues punctuateMs;
    private final RecentValues commitMs;
    private long processNanos;
    private long restoreWaitNanos;
    private long tasksCreated;
    private long tasksClosed;

    public ThreadMeters(InstanceMetrics metrics, String thread, String processId, Supplier<Enum<?>> state) {
        long startedAtMs = System.currentTimeMillis();
        long startedNanos = System.nanoTime();
        DoubleSupplier ageMs = () -> (System.nanoTime() - startedNanos) / NANOS_A_MS;
        group = metrics.group("stream-thread-metrics", InstanceMetrics.THREAD_TAG, thread);
        filling = metrics.group("stream-state-updater-metrics", InstanceMetrics.THREAD_TAG,
                thread.replace("-StreamThread-", "-StateUpdater-"));
        pollMs = timed(metrics, "poll", "a poll", ageMs);
        commitMs = timed(metrics, "commit", "a commit", ageMs);
        punctuateMs = timed(metrics, "punctuate", "the punctuation of a task", ageMs);
        polledRecords = new RecentValues(metrics).showIn(group, "poll-records", "records that a poll brought");
        processMs = new RecentValues(metrics).showIn(group, "process-latency", "milliseconds that a record took");
        processedRecords = new RecentValues(metrics).showIn(group, "process-records", "records in a task's turn");
        group.meter("process", "Records processed.", processedRecords::sum)
                .average("process-ratio", "The fraction of time spent processing records.",
                        () -> processNanos / NANOS_A_MS, ageMs)
                .meter("task-created", "Tasks opened.", () -> tasksCreated)
                .meter("task-closed", "Tasks closed.", () -> tasksClosed)
                .gauge("blocked-time-ns-total", "Nanoseconds spent in polls and commits.",
                        () -> (pollMs.sum() + commitMs.sum()) * NANOS_A_MS + restoreWaitNanos)
                .value("thread-start-time", "When the thread was started.", () -> startedAtMs)
                .value("state", "The state of the thread.", () -> state.get().name());
        ofProcess = metrics.group("stream-thread-metrics", "process-id", processId, InstanceMetrics.THREAD_TAG, thread)
                .value("thread-state", "The state of the thread, as a number.", () -> state.get().ordinal());
    }

    private RecentValues timed(InstanceMetrics metrics, String name, String what, DoubleSupplier ageMs) {
        RecentValues ms = new RecentValues(metrics)
                .showIn(group, name + "-latency", "milliseconds that " + what + " took");
        group.meter(name, "How often there was " + what + ".", ms::count)
                .average(name + "-ratio", "The fraction of time spent on " + what + ".", ms::sum, ageMs);
        return ms;
    }

    /// Registers the metrics of restoring and standby tasks. They carry the name of Kafka Streams' state updater
    /// thread, because dashboards expect it.
    public void showFilling(LongSupplier restoring, LongSupplier standby, BooleanSupplier isPaused) {
        filling.gauge("active-restoring-tasks", "Active tasks that are restoring their stores.",
                        () -> isPaused.getAsBoolean() ? 0 : restoring.getAsLong())
                .gauge("standby-updating-tasks", "Standby tasks that are updating their stores.",
                        () -> isPaused.getAsBoolean() ? 0 : standby.getAsLong())
                .gauge("active-paused-tasks", "Active tasks whose restoration is paused.",
                        () -> isPaused.getAsBoolean() ? restoring.getAsLong() : 0)
                .gauge("standby-paused-tasks", "Standby tasks that are paused.",
                        () -> isPaused.getAsBoolean() ? standby.getAsLong() : 0);
    }

    public void polled(int records, long nanos) {
        pollMs.note(nanos / NANOS_A_MS);
        if (records > 0) polledRecords.note(records);
    }

    public void polledChangelogs(long nanos) {
        restoreWaitNanos += nanos;
    }

    public void processed(int records, long nanos) {
        if (records == 0) return;
        processNanos += nanos;
        processedRecords.note(records);
        processMs.note(nanos / NANOS_A_MS / records);
    }

    public void punctuated(long nanos) {
        punctuateMs.note(nanos / NANOS_A_MS);
    }

    public void committed(long nanos) {
        commitMs.note(nanos / NANOS_A_MS);
    }

    /// The counts since the thread started.
    record Totals(long records, long punctuations, long commits) {}

    Totals totals() {
        return new Totals((long) processedRecords.sum(), (long) punctuateMs.count(), (long) commitMs.count());
    }

    public void taskCreated() {
        tasksCreated++;
    }

    public void taskClosed() {
        tasksClosed++;
    }

    @Override
    public void close() {
        group.remove();
        filling.remove();
        ofProcess.remove();
    }
}
