package moldau.client.common.metrics.stats;

import moldau.client.common.metrics.MetricConfig;

/// The number of recent values.
public class WindowedCount extends WindowedSum {
    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        sample.value++;
    }
}
