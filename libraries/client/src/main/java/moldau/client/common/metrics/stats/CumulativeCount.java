package moldau.client.common.metrics.stats;

import moldau.client.common.metrics.MetricConfig;

/// How many values came so far.
public class CumulativeCount extends CumulativeSum {
    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        super.record(config, 1, timeMs);
    }
}
