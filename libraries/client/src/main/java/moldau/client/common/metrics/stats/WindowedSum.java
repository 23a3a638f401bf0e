package moldau.client.common.metrics.stats;

import java.util.List;
import moldau.client.common.metrics.MetricConfig;

/// The sum of recent values.
public class WindowedSum extends SampledStat {
    public WindowedSum() {
        super(0);
    }

    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        sample.value += value;
    }

    @Override
    public double combine(List<Sample> samples, MetricConfig config, long now) {
        return samples.stream().mapToDouble(sample -> sample.value).sum();
    }
}
