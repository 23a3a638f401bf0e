package moldau.client.common.metrics;

/// A statistic that comes to one number.
public interface MeasurableStat extends Stat, Measurable {
}
