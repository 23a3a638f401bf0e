package moldau.client.common.metrics.stats;

import java.util.List;
import moldau.client.common.metrics.MetricConfig;

/// The least of recent values; NaN if there are none.
public class Min extends SampledStat {
    public Min() {
        super(Double.MAX_VALUE);
    }

    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        sample.value = Math.min(sample.value, value);
    }

    @Override
    public double combine(List<Sample> samples, MetricConfig config, long now) {
        return samples.stream().filter(sample -> sample.eventCount > 0).mapToDouble(sample -> sample.value)
                .min().orElse(Double.NaN);
    }
}
