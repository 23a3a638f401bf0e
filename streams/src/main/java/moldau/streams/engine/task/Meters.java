package moldau.streams.engine.task;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.streams.StreamsMetrics;
import moldau.streams.processor.TaskId;

/// What a task counts, under Kafka's names.
public final class Meters implements StreamsMetrics {
    private final Map<MetricName, Metric> all = new LinkedHashMap<>();
    private long dropped;
    private long processed;

    Meters(TaskId task) {
        Map<String, String> tags = Map.of(
                "thread-id", Thread.currentThread().getName(), "task-id", task.toString());
        add("dropped-records-total", "The total number of dropped records", tags, () -> dropped);
        add("process-total", "The total number of processed records", tags, () -> processed);
    }

    private void add(
            String name, String description, Map<String, String> tags, LongSupplier count) {
        MetricName metricName = new MetricName(name, "stream-task-metrics", description, tags);
        all.put(metricName, new Metric() {
            @Override
            public MetricName metricName() {
                return metricName;
            }

            @Override
            public Object metricValue() {
                return (double) count.getAsLong();
            }
        });
    }

    void dropped() {
        dropped++;
    }

    void processed() {
        processed++;
    }

    /// Records that were skipped because of their key, value or time, or by a handler.
    public long droppedCount() {
        return dropped;
    }

    public long processedCount() {
        return processed;
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return Collections.unmodifiableMap(all);
    }
}
