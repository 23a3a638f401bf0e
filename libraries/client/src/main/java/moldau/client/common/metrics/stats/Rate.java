package moldau.client.common.metrics.stats;

import java.util.Locale;
import java.util.concurrent.TimeUnit;
import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.MetricConfig;

/// A sampled statistic, a sum unless another is given, divided by the time that its samples cover.
public class Rate implements MeasurableStat {
    protected final TimeUnit unit;
    protected final SampledStat stat;
    protected final long timeWindowMs;

    public Rate() {
        this(TimeUnit.SECONDS);
    }

    public Rate(TimeUnit unit) {
        this(unit, new WindowedSum());
    }

    public Rate(SampledStat stat) {
        this(TimeUnit.SECONDS, stat);
    }

    public Rate(TimeUnit unit, SampledStat stat) {
        this(unit, stat, -1);
    }

    /// @param window the length of a sample in `unit`; the configuration's if it is not positive
    public Rate(TimeUnit unit, SampledStat stat, long window) {
        this.unit = unit;
        this.stat = stat;
        this.timeWindowMs = window > 0 ? unit.toMillis(window) : -1;
        if (window > 0) stat.withTimeWindow(window, unit);
    }

    /// The unit in the singular, such as `second`.
    public String unitName() {
        return unit.name().substring(0, unit.name().length() - 1).toLowerCase(Locale.ROOT);
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        stat.record(config, value, timeMs);
    }

    @Override
    public double measure(MetricConfig config, long now) {
        return stat.measure(config, now) / inUnit(windowSize(config, now), unit);
    }

    static double inUnit(long ms, TimeUnit unit) {
        return ms * 1e6 / unit.toNanos(1);
    }

    /// Returns the milliseconds that the samples cover. Windows that are missing after a start count as empty, so that
    /// the first value does not look like a burst.
    public long windowSize(MetricConfig config, long now) {
        stat.purgeObsoleteSamples(config, now);
        long windowMs = timeWindowMs > 0 ? timeWindowMs : config.timeWindowMs();
        long covered = now - stat.oldest(now).startTimeMs;
        long missing = Math.max(0, config.samples() - 1 - covered / Math.max(1, windowMs));
        return Math.max(1, covered + missing * windowMs);
    }

    @Override
    public String toString() {
        return "Rate(" + stat + " a " + unitName() + ")";
    }
}
