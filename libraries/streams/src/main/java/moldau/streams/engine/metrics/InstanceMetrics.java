package moldau.streams.engine.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import moldau.client.common.Metric;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.Sensor;
import moldau.client.common.metrics.Sensor.RecordingLevel;
import moldau.client.common.metrics.stats.Avg;
import moldau.client.common.metrics.stats.CumulativeCount;
import moldau.client.common.metrics.stats.Max;
import moldau.client.common.metrics.stats.Rate;
import moldau.client.common.metrics.stats.WindowedCount;
import moldau.client.common.utils.Time;
import moldau.client.engine.metrics.ClientRegistry;
import moldau.client.engine.metrics.MetricGroup;
import moldau.streams.StreamsConfig;
import moldau.streams.StreamsMetrics;

/// All metrics of one instance, with the reporters that its settings name.
public final class InstanceMetrics implements StreamsMetrics, AutoCloseable {
    static final String THREAD_TAG = "thread-id";

    private final ClientRegistry registry;
    private final RecordingLevel level;
    private final long windowMs;
    private final int windowCount;
    /// The cached time by which sample windows roll, so that recording a value does not have to read a clock.
    private volatile long nowMs;

    /// @param settings of the application
    public InstanceMetrics(String clientId, Map<String, ?> settings) {
        this.registry = new ClientRegistry("kafka.streams", clientId, Map.of(), settings, Time.SYSTEM);
        this.level = registry.metrics().config().recordLevel();
        this.windowMs = registry.metrics().config().timeWindowMs();
        this.windowCount = registry.metrics().config().samples();
    }

    /// Creates metrics without reporters, for the test driver and mocks.
    public static InstanceMetrics unreported(Map<String, ?> settings) {
        Map<String, Object> quiet = new HashMap<>(settings);
        quiet.put(StreamsConfig.METRIC_REPORTER_CLASSES_CONFIG, List.of());
        return new InstanceMetrics("", quiet);
    }

    /// Updates the cached time from a monotonic clock. Threads call this in each iteration of their loop.
    public void tick(long monotonicMs) {
        if (monotonicMs != nowMs) nowMs = monotonicMs;
    }

    long nowMs() {
        return nowMs;
    }

    long windowMs() {
        return windowMs;
    }

    /// `metrics.num.samples`.
    int windowCount() {
        return windowCount;
    }

    public RecordingLevel level() {
        return level;
    }

    boolean isDebug() {
        return level != RecordingLevel.INFO;
    }

    /// @param tags alternating tag names and values
    public MetricGroup group(String name, String... tags) {
        return registry.group(name, tags);
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return registry.view();
    }

    @Override
    public Sensor addLatencyRateTotalSensor(
            String scope, String entity, String operation, RecordingLevel recordingLevel, String... tags) {
        Sensor sensor = addRateTotalSensor(scope, entity, operation, recordingLevel, tags);
        MetricGroup group = programsGroup(scope, entity, tags);
        sensor.add(group.name(operation + "-latency-avg", "The mean time that " + operation + " took."), new Avg());
        sensor.add(group.name(operation + "-latency-max", "The longest time that " + operation + " took."), new Max());
        return sensor;
    }

    @Override
    public Sensor addRateTotalSensor(
            String scope, String entity, String operation, RecordingLevel recordingLevel, String... tags) {
        MetricGroup group = programsGroup(scope, entity, tags);
        Sensor sensor = addSensor(
                "external." + Thread.currentThread().getName() + ".entity." + entity + ".s." + operation,
                recordingLevel);
        sensor.add(group.name(operation + "-rate", "Calls of " + operation + " a second."),
                new Rate(TimeUnit.SECONDS, new WindowedCount()));
        sensor.add(group.name(operation + "-total", "Calls of " + operation + "."), new CumulativeCount());
        return sensor;
    }

    private MetricGroup programsGroup(String scope, String entity, String... tags) {
        List<String> all = new ArrayList<>(List.of(THREAD_TAG, Thread.currentThread().getName(), scope + "-id",
                entity));
        if (tags != null) all.addAll(List.of(tags));
        if (all.size() % 2 != 0) {
            throw new IllegalArgumentException("Tags must be pairs of a name and a value, but " + all.getLast()
                    + " has no value");
        }
        return group("stream-" + scope + "-metrics", all.toArray(String[]::new));
    }

    @Override
    public Sensor addSensor(String name, RecordingLevel recordingLevel, Sensor... parents) {
        return registry.metrics().sensor(name, recordingLevel, parents);
    }

    @Override
    public void removeSensor(Sensor sensor) {
        registry.metrics().removeSensor(Objects.requireNonNull(sensor, "sensor").name());
    }

    /// Removes all metrics and closes the reporters.
    @Override
    public void close() {
        registry.close();
    }
}
