package moldau.streams.engine.run;

import java.util.Map;
import java.util.function.Supplier;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;

/// A metric that is read when somebody asks.
record Gauge(MetricName metricName, Supplier<Object> reading) implements Metric {
    @Override
    public Object metricValue() {
        return reading.get();
    }

    /// Puts one into a map, by its name.
    static void add(Map<MetricName, Metric> all, MetricName name, Supplier<Object> reading) {
        all.put(name, new Gauge(name, reading));
    }
}
