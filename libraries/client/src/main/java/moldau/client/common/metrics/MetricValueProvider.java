package moldau.client.common.metrics;

/// Where the value of a metric comes from.
public interface MetricValueProvider<T> {
    /// @param now milliseconds since 1970
    T value(MetricConfig config, long now);
}
