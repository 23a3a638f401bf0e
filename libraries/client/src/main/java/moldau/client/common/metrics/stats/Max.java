package moldau.client.common.metrics.stats;

import java.util.List;
import moldau.client.common.metrics.MetricConfig;

/// The greatest of recent values; NaN if there are none.
public final class Max extends SampledStat {
    public Max() {
        super(Double.NEGATIVE_INFINITY);
    }

    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        sample.value = Math.max(sample.value, value);
    }

    @Override
    public double combine(List<Sample> samples, MetricConfig config, long now) {
        return samples.stream().filter(sample -> sample.eventCount > 0).mapToDouble(sample -> sample.value)
                .max().orElse(Double.NaN);
    }
}
