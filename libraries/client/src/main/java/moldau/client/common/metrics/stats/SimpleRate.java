package moldau.client.common.metrics.stats;

import moldau.client.common.metrics.MetricConfig;

/// A rate over the time since its oldest sample began, or over one window if that is longer.
public class SimpleRate extends Rate {
    @Override
    public long windowSize(MetricConfig config, long now) {
        stat.purgeObsoleteSamples(config, now);
        return Math.max(now - stat.oldest(now).startTimeMs, config.timeWindowMs());
    }
}
