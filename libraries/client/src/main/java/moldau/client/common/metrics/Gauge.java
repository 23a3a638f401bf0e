package moldau.client.common.metrics;

/// A value of any type that is read on demand.
@FunctionalInterface
public interface Gauge<T> extends MetricValueProvider<T> {
}
