package moldau.client.common.metrics.stats;

import java.util.concurrent.TimeUnit;
import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.MetricConfig;

/// The remaining allowance of a quota. It fills at the quota's rate up to the allowance of all windows together, and
/// can become negative.
public class TokenBucket implements MeasurableStat {
    private final TimeUnit unit;
    private double tokens;
    private long filledAtMs;

    public TokenBucket() {
        this(TimeUnit.SECONDS);
    }

    public TokenBucket(TimeUnit unit) {
        this.unit = unit;
    }

    @Override
    public double measure(MetricConfig config, long timeMs) {
        if (config.quota() == null) return Long.MAX_VALUE;
        record(config, 0, timeMs);
        return tokens;
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        if (config.quota() == null) return;
        double rate = config.quota().bound();
        double full = rate * config.samples() * Rate.inUnit(config.timeWindowMs(), unit);
        double filled = Math.min(full, tokens + rate * Rate.inUnit(timeMs - filledAtMs, unit));
        tokens = Math.min(full, filled - value);
        filledAtMs = timeMs;
    }

    @Override
    public String toString() {
        return "TokenBucket(" + tokens + " at " + filledAtMs + ")";
    }
}
