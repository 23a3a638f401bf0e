package moldau.client.common.metrics;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.stats.TokenBucket;
import moldau.client.common.utils.Time;

/// Passes each recorded value to its statistics and its parent sensors. It is thread-safe.
public final class Sensor {
    private final Metrics registry;
    private final String name;
    private final Sensor[] parents;
    private final MetricConfig config;
    private final Time time;
    private final long idleLimitMs;
    private final RecordingLevel level;
    // This lock guards the values, and is never held while a metric is registered. Otherwise it could deadlock, because
    // registering calls the reporters, which read values while holding their own locks.
    private final Object values = new Object();
    private final List<Fed> stats = new CopyOnWriteArrayList<>();
    private final List<KafkaMetric> metrics = new CopyOnWriteArrayList<>();
    private volatile long recordedAtMs;

    /// A statistic with the source of its configuration, which is read for each value because it can be replaced.
    private record Fed(Stat stat, Supplier<MetricConfig> config) {}

    /// The level of detail at which a sensor records.
    public enum RecordingLevel {
        INFO, DEBUG, TRACE;

        public static final int MAX_RECORDING_LEVEL_KEY = 2;

        public final String name = name();
        public final short id = (short) ordinal();

        public static RecordingLevel forId(int id) {
            if (id < 0 || id > MAX_RECORDING_LEVEL_KEY) {
                throw new IllegalArgumentException("A recording level must be between 0 and 2, not " + id + ".");
            }
            return values()[id];
        }

        public static RecordingLevel forName(String name) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }

        /// Whether a sensor of this level records when the level with that id is set.
        public boolean shouldRecord(int configId) {
            if (configId < 0 || configId > MAX_RECORDING_LEVEL_KEY) {
                throw new IllegalStateException("A recording level must be between 0 and 2, not " + configId + ".");
            }
            return id <= configId;
        }
    }

    Sensor(Metrics registry, String name, Sensor[] parents, MetricConfig config, Time time, long idleLimitSeconds,
            RecordingLevel level) {
        this.registry = registry;
        this.name = Objects.requireNonNull(name);
        this.parents = parents == null ? new Sensor[0] : parents.clone();
        this.config = config;
        this.time = time;
        this.idleLimitMs = TimeUnit.SECONDS.toMillis(idleLimitSeconds);
        this.level = level;
        this.recordedAtMs = time.milliseconds();
        requireTree(new HashSet<>());
    }

    private void requireTree(Set<Sensor> seen) {
        if (!seen.add(this)) {
            throw new IllegalArgumentException("The sensor " + name
                    + " is reached over two parents and would count each value twice.");
        }
        for (Sensor parent : parents) parent.requireTree(seen);
    }

    public String name() {
        return name;
    }

    List<Sensor> parents() {
        return List.of(parents);
    }

    public boolean shouldRecord() {
        return level.shouldRecord(config.recordLevel().id);
    }

    /// Records 1.
    public void record() {
        record(1);
    }

    public void record(double value) {
        if (shouldRecord()) record(value, time.milliseconds(), true);
    }

    public void record(double value, long timeMs) {
        record(value, timeMs, true);
    }

    /// Records a value.
    ///
    /// @throws QuotaViolationException if quotas are checked and one is exceeded; the value is still recorded
    public void record(double value, long timeMs, boolean checkQuotas) {
        if (!shouldRecord()) return;
        recordedAtMs = timeMs;
        synchronized (values) {
            for (Fed fed : stats) fed.stat.record(fed.config.get(), value, timeMs);
            if (checkQuotas) checkQuotas(timeMs);
        }
        for (Sensor parent : parents) parent.record(value, timeMs, checkQuotas);
    }

    public void checkQuotas() {
        checkQuotas(time.milliseconds());
    }

    public void checkQuotas(long timeMs) {
        for (KafkaMetric metric : metrics) {
            Quota quota = metric.config() == null ? null : metric.config().quota();
            if (quota == null) continue;
            double value = metric.measurableValue(timeMs);
            // A bucket measures what is left of its quota, not what has been used.
            boolean passed = metric.measurable() instanceof TokenBucket ? value < 0 : !quota.acceptable(value);
            if (passed) throw new QuotaViolationException(metric, value, quota.bound());
        }
    }

    public boolean add(CompoundStat stat) {
        return add(stat, null);
    }

    /// @return false if the sensor has expired
    public synchronized boolean add(CompoundStat stat, MetricConfig config) {
        if (hasExpired()) return false;
        MetricConfig used = config == null ? this.config : config;
        stats.add(new Fed(Objects.requireNonNull(stat), () -> used));
        for (CompoundStat.NamedMeasurable part : stat.stats()) {
            if (!has(part.name())) register(part.name(), part.stat(), used);
        }
        return true;
    }

    public boolean add(MetricName metricName, MeasurableStat stat) {
        return add(metricName, stat, null);
    }

    /// Adding a name again changes nothing.
    ///
    /// @return false if the sensor has expired
    public synchronized boolean add(MetricName metricName, MeasurableStat stat, MetricConfig config) {
        if (hasExpired()) return false;
        if (!has(metricName)) {
            KafkaMetric metric = register(metricName, stat, config == null ? this.config : config);
            stats.add(new Fed(stat, metric::config));
        }
        return true;
    }

    private boolean has(MetricName name) {
        return metrics.stream().anyMatch(metric -> metric.metricName().equals(name));
    }

    private KafkaMetric register(MetricName name, Measurable measurable, MetricConfig config) {
        var metric = new KafkaMetric(values, Objects.requireNonNull(name), measurable, config, time);
        registry.registerNew(metric);
        metrics.add(metric);
        return metric;
    }

    public boolean hasMetrics() {
        return !metrics.isEmpty();
    }

    /// Returns whether the sensor has been idle for longer than its expiration time.
    public boolean hasExpired() {
        return time.milliseconds() - recordedAtMs > idleLimitMs;
    }

    List<KafkaMetric> metrics() {
        return List.copyOf(metrics);
    }
}
