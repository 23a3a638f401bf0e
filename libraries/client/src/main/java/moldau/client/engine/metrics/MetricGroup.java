package moldau.client.engine.metrics;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.Gauge;
import moldau.client.common.metrics.Measurable;
import moldau.client.common.metrics.MetricValueProvider;
import moldau.client.common.metrics.Metrics;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.stats.CumulativeSum;
import moldau.client.common.metrics.stats.Max;
import moldau.client.common.utils.Time;

/// Metrics that share a group and tags, as those of one MBean do. What they read must be safe to read from any thread.
public final class MetricGroup {
    private final Metrics metrics;
    private final Time time;
    private final String group;
    private final String[] tags;
    private final List<String> sensors = new CopyOnWriteArrayList<>();
    private final List<MetricName> names = new CopyOnWriteArrayList<>();

    MetricGroup(Metrics metrics, Time time, String group, String... tags) {
        this.time = time;
        this.metrics = metrics;
        this.group = group;
        this.tags = tags;
    }

    public MetricName name(String name, String description) {
        return metrics.metricName(name, group, description, tags);
    }

    /// Adds a gauge, or a counter if the name ends in `-total`. NaN means that the value is unknown.
    public MetricGroup gauge(String name, String description, DoubleSupplier value) {
        if (name.endsWith("-total")) return add(name, description, CumulativeSum.over(value));
        return add(name, description, (Measurable) (_, _) -> value.getAsDouble());
    }

    /// Adds a gauge whose value is not a `Double`, such as a string.
    public MetricGroup value(String name, String description, Supplier<?> value) {
        return add(name, description, (Gauge<Object>) (_, _) -> value.get());
    }

    /// `NAME-total`, which is the counter, and `NAME-rate`.
    public MetricGroup meter(String name, String description, DoubleSupplier counter) {
        return gauge(name + "-total", description, counter).rate(name + "-rate", description + " Per second.", counter);
    }

    /// Adds the recent per-second rate of a counter.
    public MetricGroup rate(String name, String description, DoubleSupplier counter) {
        return add(name, description, new RecentGrowth(counter, null, time.milliseconds()));
    }

    /// Adds the ratio of two counters' recent growth, such as bytes per request. It is NaN if `count` has not grown.
    public MetricGroup average(String name, String description, DoubleSupplier sum, DoubleSupplier count) {
        return add(name, description, new RecentGrowth(sum, count, time.milliseconds()));
    }

    /// Adds the recent maximum of the values passed to the returned consumer. Unlike the other metrics, it needs a
    /// sensor.
    public DoubleConsumer max(String name, String description) {
        MetricName full = name(name, description);
        Sensor sensor = metrics.sensor(full.toString());
        sensor.add(full, new Max());
        sensors.add(sensor.name());
        return sensor::record;
    }

    /// Adds a metric, unless one with this name exists.
    public MetricGroup add(String name, String description, MetricValueProvider<?> provider) {
        MetricName full = name(name, description);
        metrics.addMetricIfAbsent(full, null, provider);
        names.add(full);
        return this;
    }

    /// Removes what was added here, as when a partition is given up.
    public void remove() {
        names.forEach(metrics::removeMetric);
        names.clear();
        sensors.forEach(metrics::removeSensor);
        sensors.clear();
    }
}
