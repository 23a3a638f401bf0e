package moldau.client.engine.metrics;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.MetricValueProvider;
import moldau.client.common.metrics.Metrics;
import moldau.client.common.metrics.PluginMetrics;
import moldau.client.common.metrics.Sensor;

/// What one plug-in may add to its client's registry and remove from it.
final class PluginRegistry implements PluginMetrics {
    private final Metrics metrics;
    private final Map<String, String> tags = new LinkedHashMap<>();
    private final Set<MetricName> names = ConcurrentHashMap.newKeySet();
    private final Set<String> sensors = ConcurrentHashMap.newKeySet();

    PluginRegistry(Metrics metrics, String setting, Class<?> plugin) {
        this.metrics = metrics;
        tags.put("config", setting);
        tags.put("class", plugin.getSimpleName());
    }

    @Override
    public MetricName metricName(String name, String description, LinkedHashMap<String, String> own) {
        require(Collections.disjoint(tags.keySet(), own.keySet()), "The tags " + tags.keySet() + " are the client's.");
        var all = new LinkedHashMap<>(tags);
        all.putAll(own);
        return metrics.metricName(name, "plugins", description, all);
    }

    @Override
    public void addMetric(MetricName name, MetricValueProvider<?> provider) {
        metrics.addMetric(name, provider);
        names.add(name);
    }

    @Override
    public void removeMetric(MetricName name) {
        require(names.remove(name), "This plug-in has added no metric " + name + ".");
        metrics.removeMetric(name);
    }

    @Override
    public Sensor addSensor(String name) {
        require(sensors.add(name), "This plug-in has a sensor " + name + " already.");
        return metrics.sensor(tags + name);
    }

    @Override
    public void removeSensor(String name) {
        require(sensors.remove(name), "This plug-in has added no sensor " + name + ".");
        metrics.removeSensor(tags + name);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) throw new IllegalArgumentException(otherwise);
    }
}
