package moldau.client.common.metrics.stats;

import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.MetricConfig;

/// The sum of all values so far.
public class CumulativeSum implements MeasurableStat {
    private double sum;

    public CumulativeSum() {
    }

    public CumulativeSum(double value) {
        sum = value;
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        sum += value;
    }

    @Override
    public double measure(MetricConfig config, long now) {
        return sum;
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "(" + sum + ")";
    }
}
