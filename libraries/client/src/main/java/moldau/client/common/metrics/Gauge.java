package moldau.client.common.metrics;

/// A value of any type that is read when somebody asks.
@FunctionalInterface
public interface Gauge<T> extends MetricValueProvider<T> {
}
