package moldau.client.common.metrics;

/// Something that a sensor tells its values.
public interface Stat {
    void record(MetricConfig config, double value, long timeMs);
}
