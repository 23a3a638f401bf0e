package moldau.client.common.metrics;

import moldau.client.common.KafkaException;

/// A recorded value has taken a metric past its [Quota].
public class QuotaViolationException extends KafkaException {
    private static final long serialVersionUID = 1L;

    private final KafkaMetric metric;
    private final double value;
    private final double bound;

    public QuotaViolationException(KafkaMetric metric, double value, double bound) {
        this.metric = metric;
        this.value = value;
        this.bound = bound;
    }

    public KafkaMetric metric() {
        return metric;
    }

    public double value() {
        return value;
    }

    public double bound() {
        return bound;
    }

    @Override
    public String toString() {
        return getClass().getName() + ": " + metric.metricName() + " is at " + value + ", past its bound " + bound;
    }

    /// Skips the stack trace, because quotas can be exceeded often and a trace is expensive.
    @Override
    public Throwable fillInStackTrace() {
        return this;
    }
}
