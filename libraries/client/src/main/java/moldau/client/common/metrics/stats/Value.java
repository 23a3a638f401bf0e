package moldau.client.common.metrics.stats;

import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.MetricConfig;

/// The last value.
public class Value implements MeasurableStat {
    private double last;

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        last = value;
    }

    @Override
    public double measure(MetricConfig config, long now) {
        return last;
    }
}
