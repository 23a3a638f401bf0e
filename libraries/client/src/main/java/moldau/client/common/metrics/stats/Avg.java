package moldau.client.common.metrics.stats;

import java.util.List;
import moldau.client.common.metrics.MetricConfig;

/// The mean of recent values; NaN if there are none.
public class Avg extends SampledStat {
    public Avg() {
        super(0);
    }

    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        sample.value += value;
    }

    @Override
    public double combine(List<Sample> samples, MetricConfig config, long now) {
        return samples.stream().mapToDouble(sample -> sample.value).sum()
                / samples.stream().mapToLong(sample -> sample.eventCount).sum();
    }
}
