package moldau.client.common.metrics;

import java.util.LinkedHashMap;
import moldau.client.common.MetricName;

/// A plug-in's part of its client's registry. Its metrics are removed when it is closed.
public interface PluginMetrics {
    /// Creates a name in the group `plugins`, with the tags that identify this plug-in.
    MetricName metricName(String name, String description, LinkedHashMap<String, String> tags);

    void addMetric(MetricName metricName, MetricValueProvider<?> metricValueProvider);

    void removeMetric(MetricName metricName);

    Sensor addSensor(String name);

    void removeSensor(String name);
}
