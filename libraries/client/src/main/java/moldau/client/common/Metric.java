package moldau.client.common;

/// A measured value and its name.
public interface Metric {
    MetricName metricName();

    /// Returns the value, which is a [Double] for most metrics and a string for some.
    Object metricValue();
}
