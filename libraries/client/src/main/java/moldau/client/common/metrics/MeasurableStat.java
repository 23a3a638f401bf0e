package moldau.client.common.metrics;

/// A statistic with a single value.
public interface MeasurableStat extends Stat, Measurable {
}
