package moldau.plugins;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.MetricValueProvider;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.common.metrics.Sensor;

/// What one plug-in counts itself (KIP-877). Reporters get it, and its numbers stand among the node's metrics.
final class OwnMetrics implements PluginMetrics {
    static final String GROUP = "plugins";

    private final Metrics registry;
    private final Plugin<?> plugin;

    OwnMetrics(Metrics registry, Plugin<?> plugin) {
        this.registry = registry;
        this.plugin = plugin;
    }

    @Override
    public MetricName metricName(String name, String description, LinkedHashMap<String, String> own) {
        Map<String, String> tags = plugin.tags();
        if (!Collections.disjoint(tags.keySet(), own.keySet())) {
            throw new IllegalArgumentException("The tags " + tags.keySet() + " are reserved for the node.");
        }
        tags.putAll(own);
        return registry.metricName(name, GROUP, description, tags);
    }

    @Override
    public void addMetric(MetricName name, MetricValueProvider<?> provider) {
        registry.addMetric(name, provider);
    }

    @Override
    public void removeMetric(MetricName name) {
        registry.removeMetric(name);
    }

    @Override
    public Sensor addSensor(String name) {
        return registry.sensor(plugin.tags() + name);
    }

    @Override
    public void removeSensor(String name) {
        registry.removeSensor(plugin.tags() + name);
    }

    void tell(Readings to) {
        var own = plugin.tags().entrySet();
        registry.metrics().forEach((name, metric) -> {
            if (!name.group().equals(GROUP) || !name.tags().entrySet().containsAll(own)) return;
            if (!(plugin.now("one of its metrics", metric::metricValue, null) instanceof Number value)) return;
            var tags = new ArrayList<String>();
            name.tags().forEach((tag, text) -> tags.addAll(List.of(tag, Objects.toString(text, ""))));
            to.value(Metric.attribute("kafka.server", GROUP, name.name(),
                    "A metric that a plug-in reports"), value.doubleValue(),
                    tags.toArray(String[]::new));
        });
    }
}
