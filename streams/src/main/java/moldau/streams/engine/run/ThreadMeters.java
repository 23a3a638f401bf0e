package moldau.streams.engine.run;

import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;

/// What one thread counts, under Kafka's names. Written by the thread, read by any.
final class ThreadMeters {
    private static final String GROUP = "stream-thread-metrics";

    final LongAdder polls = new LongAdder();
    final LongAdder records = new LongAdder();
    final LongAdder commits = new LongAdder();
    final LongAdder commitNanos = new LongAdder();
    private final long startedAtMs;
    private final Map<String, String> tags;

    ThreadMeters(String thread, long startedAtMs) {
        this.tags = Map.of("thread-id", thread);
        this.startedAtMs = startedAtMs;
    }

    void addTo(Map<MetricName, Metric> all, Supplier<Object> state) {
        add(all, "poll-total", "The total number of calls to poll", polls::doubleValue);
        add(all, "process-total", "The total number of calls to process", records::doubleValue);
        add(all, "commit-total", "The total number of calls to commit", commits::doubleValue);
        add(all, "commit-latency-avg", "The average commit latency", () ->
                commits.sum() == 0 ? Double.NaN : commitNanos.sum() / 1e6 / commits.sum());
        add(all, "thread-start-time", "The time that the thread was started", () -> startedAtMs);
        add(all, "state", "The current state of the thread", state);
    }

    private void add(Map<MetricName, Metric> all, String name, String description, Supplier<Object> reading) {
        Gauge.add(all, new MetricName(name, GROUP, description, tags), reading);
    }
}
