package moldau.client.common.metrics.stats;

import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.CompoundStat;
import moldau.client.common.metrics.MetricConfig;

/// A rate and the total that goes with it.
public class Meter implements CompoundStat {
    private final MetricName rateName;
    private final MetricName totalName;
    private final Rate rate;
    private final CumulativeSum total;

    public Meter(MetricName rateMetricName, MetricName totalMetricName) {
        this(TimeUnit.SECONDS, rateMetricName, totalMetricName);
    }

    public Meter(TimeUnit unit, MetricName rateMetricName, MetricName totalMetricName) {
        this(unit, new WindowedSum(), rateMetricName, totalMetricName);
    }

    public Meter(SampledStat rateStat, MetricName rateMetricName, MetricName totalMetricName) {
        this(TimeUnit.SECONDS, rateStat, rateMetricName, totalMetricName);
    }

    public Meter(TimeUnit unit, SampledStat rateStat, MetricName rateMetricName, MetricName totalMetricName) {
        if (!(rateStat instanceof WindowedSum)) {
            throw new IllegalArgumentException("A meter sums or counts: give it a WindowedSum or a WindowedCount.");
        }
        rateName = rateMetricName;
        totalName = totalMetricName;
        rate = new Rate(unit, rateStat);
        total = rateStat instanceof WindowedCount ? new CumulativeCount() : new CumulativeSum();
    }

    @Override
    public List<CompoundStat.NamedMeasurable> stats() {
        return List.of(new NamedMeasurable(totalName, total), new NamedMeasurable(rateName, rate));
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        rate.record(config, value, timeMs);
        total.record(config, value, timeMs);
    }

    @Override
    public String toString() {
        return "Meter(" + rate + ", " + total + ")";
    }
}
