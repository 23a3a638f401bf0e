package moldau.client.engine.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import moldau.client.common.metrics.Measurable;
import moldau.client.common.metrics.MetricConfig;

/// A counter's growth over the last sample windows, per second or per increment of another counter.
///
/// The counters are sampled only when the metric is read, so counting costs nothing extra. If reads are further apart
/// than the windows, the value covers the time since the last read.
final class RecentGrowth implements Measurable {
    private static final int READINGS_A_WINDOW = 4;

    private final DoubleSupplier counter;
    private final DoubleSupplier steps;
    private final List<CounterReading> readings = new ArrayList<>();

    private record CounterReading(long atMs, double count, double steps) {}

    /// @param steps the counter to divide by, or null for a per-second rate
    RecentGrowth(DoubleSupplier counter, DoubleSupplier steps, long nowMs) {
        this.counter = counter;
        this.steps = steps;
        readings.add(new CounterReading(nowMs, 0, 0));
    }

    @Override
    public double measure(MetricConfig config, long now) {
        var latest = new CounterReading(now, counter.getAsDouble(), steps == null ? 0 : steps.getAsDouble());
        long leastMs = Math.max(1, config.samples() - 1) * config.timeWindowMs();
        while (readings.size() > 1 && now - readings.get(1).atMs >= leastMs) readings.removeFirst();
        CounterReading base = readings.getFirst();
        if (now - readings.getLast().atMs > config.timeWindowMs() / READINGS_A_WINDOW) readings.add(latest);
        double grown = latest.count - base.count;
        if (steps != null) return latest.steps == base.steps ? Double.NaN : grown / (latest.steps - base.steps);
        // As in Kafka, the time before the start counts as idle, or the first record would look like a burst.
        return grown * 1000 / Math.max(1, Math.max(leastMs, now - base.atMs));
    }
}
