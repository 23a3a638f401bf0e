package moldau.client.common.metrics;

/// A statistic that receives a sensor's values.
public interface Stat {
    void record(MetricConfig config, double value, long timeMs);
}
