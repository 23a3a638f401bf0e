package moldau.client.common;

/// A measured value and its name.
public interface Metric {
    MetricName metricName();

    /// Mostly a [Double]; some metrics are texts.
    Object metricValue();
}
