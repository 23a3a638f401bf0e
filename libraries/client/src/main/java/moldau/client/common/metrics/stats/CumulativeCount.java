package moldau.client.common.metrics.stats;

import moldau.client.common.metrics.MetricConfig;

/// The number of all recorded values.
public class CumulativeCount extends CumulativeSum {
    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        super.record(config, 1, timeMs);
    }
}
