package moldau.client.common.metrics;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import moldau.client.common.MetricName;
import moldau.client.common.MetricNameTemplate;
import moldau.client.common.metrics.Sensor.RecordingLevel;
import moldau.client.common.utils.Time;
import moldau.client.config.PluginCalls;

/// A registry of metrics and of the sensors that feed them. Threads may share it.
///
/// ```java
/// Sensor sizes = metrics.sensor("sizes");
/// sizes.add(metrics.metricName("size-avg", "orders"), new Avg());
/// sizes.record(order.length);
/// ```
public final class Metrics implements Closeable {
    private static final long EXPIRY_SECONDS = 30;

    private final MetricConfig config;
    private final Time time;
    private final Map<MetricName, KafkaMetric> metrics = new ConcurrentHashMap<>();
    private final Map<String, Sensor> sensors = new ConcurrentHashMap<>();
    private final Map<Sensor, List<Sensor>> children = new ConcurrentHashMap<>();
    private final List<MetricsReporter> reporters;
    private final ScheduledExecutorService expiry;

    public Metrics() {
        this(new MetricConfig());
    }

    public Metrics(Time time) {
        this(new MetricConfig(), time);
    }

    public Metrics(MetricConfig defaultConfig) {
        this(defaultConfig, Time.SYSTEM);
    }

    public Metrics(MetricConfig defaultConfig, Time time) {
        this(defaultConfig, List.of(), time);
    }

    public Metrics(MetricConfig defaultConfig, List<MetricsReporter> reporters, Time time) {
        this(defaultConfig, reporters, time, false);
    }

    public Metrics(MetricConfig defaultConfig, List<MetricsReporter> reporters, Time time,
            MetricsContext metricsContext) {
        this(defaultConfig, reporters, time, false, metricsContext);
    }

    public Metrics(MetricConfig defaultConfig, List<MetricsReporter> reporters, Time time, boolean enableExpiration) {
        this(defaultConfig, reporters, time, enableExpiration, new KafkaMetricsContext(""));
    }

    /// @param enableExpiration whether a thread removes the sensors that have been idle for too long
    public Metrics(MetricConfig defaultConfig, List<MetricsReporter> reporters, Time time, boolean enableExpiration,
            MetricsContext metricsContext) {
        this.config = defaultConfig;
        this.time = time;
        this.reporters = new CopyOnWriteArrayList<>(reporters);
        try {
            for (MetricsReporter reporter : reporters) {
                reporter.contextChange(metricsContext);
                reporter.init(new ArrayList<>());
            }
        } catch (Throwable failed) {
            reporters.forEach(PluginCalls::close);
            throw failed;
        }
        expiry = !enableExpiration ? null : Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("SensorExpiryThread").factory());
        if (expiry != null) {
            expiry.scheduleAtFixedRate(new ExpireSensorTask(), EXPIRY_SECONDS, EXPIRY_SECONDS, TimeUnit.SECONDS);
        }
        addMetric(metricName("count", "kafka-metrics-count", "How many metrics there are."),
                (_, _) -> metrics.size());
    }

    /// Creates a name with the registry's tags and these tags.
    public MetricName metricName(String name, String group, String description, Map<String, String> tags) {
        var all = new LinkedHashMap<>(config.tags());
        all.putAll(tags);
        return new MetricName(name, group, description, all);
    }

    public MetricName metricName(String name, String group, String description) {
        return metricName(name, group, description, Map.of());
    }

    public MetricName metricName(String name, String group) {
        return metricName(name, group, "");
    }

    /// Creates a name.
    ///
    /// @param keyValue the tags, as alternating names and values
    public MetricName metricName(String name, String group, String description, String... keyValue) {
        return metricName(name, group, description, pairs(keyValue));
    }

    public MetricName metricName(String name, String group, Map<String, String> tags) {
        return metricName(name, group, "", tags);
    }

    private static Map<String, String> pairs(String... keyValue) {
        if (keyValue.length % 2 != 0) {
            throw new IllegalArgumentException("The tag " + keyValue[keyValue.length - 1] + " has no value.");
        }
        var tags = new LinkedHashMap<String, String>();
        for (int i = 0; i < keyValue.length; i += 2) tags.put(keyValue[i], keyValue[i + 1]);
        return tags;
    }

    public MetricName metricInstance(MetricNameTemplate template, String... keyValue) {
        return metricInstance(template, pairs(keyValue));
    }

    /// Creates a name from a template.
    ///
    /// @throws IllegalArgumentException unless these tags and the registry's are exactly those of the template
    public MetricName metricInstance(MetricNameTemplate template, Map<String, String> tags) {
        MetricName name = metricName(template.name(), template.group(), template.description(), tags);
        if (!name.tags().keySet().equals(template.tags())) {
            throw new IllegalArgumentException("The metric " + template.name() + " has the tags " + template.tags()
                    + ", but was given " + name.tags().keySet() + ".");
        }
        return name;
    }

    /// A table of MBeans and their attributes, for a manual.
    public static String toHtmlTable(String domain, Iterable<MetricNameTemplate> allMetrics) {
        var beans = new TreeMap<String, Map<String, String>>();
        for (MetricNameTemplate template : allMetrics) {
            var tags = new LinkedHashMap<String, String>();
            template.tags().forEach(tag -> tags.put(tag, "{" + tag + "}"));
            String bean = JmxReporter.getMBeanName(domain, new MetricName(template.name(), template.group(), "", tags));
            if (beans.computeIfAbsent(bean, _ -> new TreeMap<>()).put(template.name(),
                    template.description()) != null) {
                throw new IllegalArgumentException(bean + " has two attributes named " + template.name() + ".");
            }
        }
        var html = new StringBuilder("<table class=\"data-table\"><tbody>\n");
        beans.forEach((bean, attributes) -> {
            html.append("<tr><th colspan=2>").append(bean).append("</th></tr>\n");
            attributes.forEach((name, note) -> html.append("<tr><td>" + name + "</td><td>" + note + "</td></tr>\n"));
        });
        return html.append("</tbody></table>").toString();
    }

    public MetricConfig config() {
        return config;
    }

    /// Looks up the name, and returns null if it is not registered.
    public Sensor getSensor(String name) {
        return sensors.get(Objects.requireNonNull(name));
    }

    public Sensor sensor(String name) {
        return sensor(name, RecordingLevel.INFO);
    }

    public Sensor sensor(String name, RecordingLevel recordingLevel) {
        return sensor(name, null, recordingLevel);
    }

    public Sensor sensor(String name, Sensor... parents) {
        return sensor(name, RecordingLevel.INFO, parents);
    }

    public Sensor sensor(String name, RecordingLevel recordingLevel, Sensor... parents) {
        return sensor(name, null, recordingLevel, parents);
    }

    public Sensor sensor(String name, MetricConfig config, Sensor... parents) {
        return sensor(name, config, RecordingLevel.INFO, parents);
    }

    public Sensor sensor(String name, MetricConfig config, RecordingLevel recordingLevel, Sensor... parents) {
        return sensor(name, config, Long.MAX_VALUE, recordingLevel, parents);
    }

    public Sensor sensor(String name, MetricConfig config, long inactiveSensorExpirationTimeSeconds,
            Sensor... parents) {
        return sensor(name, config, inactiveSensorExpirationTimeSeconds, RecordingLevel.INFO, parents);
    }

    /// Returns the sensor with this name, and creates it if there is none.
    public synchronized Sensor sensor(String name, MetricConfig config, long inactiveSensorExpirationTimeSeconds,
            RecordingLevel recordingLevel, Sensor... parents) {
        Sensor sensor = getSensor(name);
        if (sensor != null) return sensor;
        sensor = new Sensor(this, name, parents, config == null ? this.config : config, time,
                inactiveSensorExpirationTimeSeconds, recordingLevel);
        sensors.put(name, sensor);
        for (Sensor parent : sensor.parents()) children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(sensor);
        return sensor;
    }

    /// Removes a sensor with its metrics and its children.
    public void removeSensor(String name) {
        Sensor sensor = sensors.get(name);
        if (sensor == null) return;
        List<Sensor> orphans;
        // The locks are taken in the same order as in Sensor.add, to avoid a deadlock.
        synchronized (sensor) {
            synchronized (this) {
                if (!sensors.remove(name, sensor)) return;
                sensor.metrics().forEach(metric -> removeMetric(metric.metricName()));
                orphans = children.remove(sensor);
                for (Sensor parent : sensor.parents()) {
                    if (children.containsKey(parent)) children.get(parent).remove(sensor);
                }
            }
        }
        if (orphans != null) orphans.forEach(child -> removeSensor(child.name()));
    }

    Map<Sensor, List<Sensor>> childrenSensors() {
        return Collections.unmodifiableMap(children);
    }

    public void addMetric(MetricName metricName, Measurable measurable) {
        addMetric(metricName, null, measurable);
    }

    public void addMetric(MetricName metricName, MetricConfig config, Measurable measurable) {
        addMetric(metricName, config, (MetricValueProvider<?>) measurable);
    }

    public void addMetric(MetricName metricName, MetricValueProvider<?> metricValueProvider) {
        addMetric(metricName, null, metricValueProvider);
    }

    /// @throws IllegalArgumentException if the name is taken
    public void addMetric(MetricName metricName, MetricConfig config, MetricValueProvider<?> metricValueProvider) {
        registerNew(metric(metricName, config, metricValueProvider));
    }

    /// Adds a metric unless its name is taken, and returns the metric that has the name afterwards.
    public KafkaMetric addMetricIfAbsent(MetricName metricName, MetricConfig config,
            MetricValueProvider<?> metricValueProvider) {
        KafkaMetric metric = metric(metricName, config, metricValueProvider);
        return Objects.requireNonNullElse(registerMetric(metric), metric);
    }

    private KafkaMetric metric(MetricName name, MetricConfig own, MetricValueProvider<?> provider) {
        return new KafkaMetric(new Object(), Objects.requireNonNull(name), provider, own == null ? config : own, time);
    }

    void registerNew(KafkaMetric metric) {
        if (registerMetric(metric) != null) {
            throw new IllegalArgumentException("There is a metric " + metric.metricName()
                    + " already: remove it first, or give the new one another name or tag.");
        }
    }

    /// @return the metric that has the name already, or null
    synchronized KafkaMetric registerMetric(KafkaMetric metric) {
        KafkaMetric there = metrics.putIfAbsent(metric.metricName(), metric);
        if (there == null) notifyReporters("metricChange", reporter -> reporter.metricChange(metric));
        return there;
    }

    /// Removes a metric and returns it, or null if there was none.
    public synchronized KafkaMetric removeMetric(MetricName metricName) {
        KafkaMetric removed = metrics.remove(metricName);
        if (removed != null) notifyReporters("metricRemoval", reporter -> reporter.metricRemoval(removed));
        return removed;
    }

    /// A reporter that fails stops neither the others nor the client.
    private void notifyReporters(String method, java.util.function.Consumer<MetricsReporter> news) {
        for (MetricsReporter reporter : reporters) PluginCalls.tell(reporter, method, () -> news.accept(reporter));
    }

    public synchronized void addReporter(MetricsReporter reporter) {
        reporter.init(new ArrayList<>(metrics.values()));
        reporters.add(reporter);
    }

    /// Removes a reporter and closes it.
    public synchronized void removeReporter(MetricsReporter reporter) {
        if (reporters.remove(reporter)) reporter.close();
    }

    /// Returns a live view of all metrics.
    public Map<MetricName, KafkaMetric> metrics() {
        return metrics;
    }

    public List<MetricsReporter> reporters() {
        return reporters;
    }

    /// Looks up the name, and returns null if it is not registered.
    public KafkaMetric metric(MetricName metricName) {
        return metrics.get(metricName);
    }

    /// Closes the reporters.
    @Override
    public void close() {
        if (expiry != null) expiry.close();
        reporters.forEach(PluginCalls::close);
    }

    /// Removes the sensors that have been idle for too long.
    class ExpireSensorTask implements Runnable {
        @Override
        public void run() {
            for (Sensor sensor : sensors.values()) {
                synchronized (sensor) {
                    if (sensor.hasExpired()) removeSensor(sensor.name());
                }
            }
        }
    }
}
