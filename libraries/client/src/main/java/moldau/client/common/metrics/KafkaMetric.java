package moldau.client.common.metrics;

import java.util.Objects;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.utils.Time;

/// A metric's name together with the provider of its value.
public final class KafkaMetric implements Metric {
    private final Object lock;
    private final MetricName name;
    private final MetricValueProvider<?> provider;
    private final Time time;
    private volatile MetricConfig config;

    /// Creates a metric.
    ///
    /// @param lock is held while the value is read or recorded
    public KafkaMetric(Object lock, MetricName metricName, MetricValueProvider<?> valueProvider, MetricConfig config,
            Time time) {
        this.lock = lock;
        this.name = metricName;
        this.provider = Objects.requireNonNull(valueProvider, "A metric needs something that gives its value.");
        this.config = config;
        this.time = time;
    }

    public MetricConfig config() {
        return config;
    }

    public void config(MetricConfig config) {
        this.config = config;
    }

    @Override
    public MetricName metricName() {
        return name;
    }

    @Override
    public Object metricValue() {
        long now = time.milliseconds();
        synchronized (lock) {
            return provider.value(config, now);
        }
    }

    public boolean isMeasurable() {
        return provider instanceof Measurable;
    }

    /// @throws IllegalStateException for a gauge
    public Measurable measurable() {
        if (provider instanceof Measurable measurable) return measurable;
        throw new IllegalStateException(name + " is a gauge: read it with metricValue().");
    }

    double measurableValue(long timeMs) {
        synchronized (lock) {
            return provider instanceof Measurable measurable ? measurable.measure(config, timeMs) : 0;
        }
    }

    @Override
    public String toString() {
        return "KafkaMetric [metricName=" + name + "]";
    }
}
