package moldau.client.common.metrics;

/// A number that is computed on demand.
public interface Measurable extends MetricValueProvider<Double> {
    /// @param now milliseconds since 1970
    double measure(MetricConfig config, long now);

    @Override
    default Double value(MetricConfig config, long now) {
        return measure(config, now);
    }
}
