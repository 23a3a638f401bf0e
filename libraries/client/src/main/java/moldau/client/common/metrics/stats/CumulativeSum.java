package moldau.client.common.metrics.stats;

import java.util.function.DoubleSupplier;
import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.MetricConfig;

/// The sum of all values so far.
public class CumulativeSum implements MeasurableStat {
    private double sum;
    /// The external counter given to [#over], or null if all values come through [#record].
    private DoubleSupplier counter;

    public CumulativeSum() {
    }

    public CumulativeSum(double value) {
        sum = value;
    }

    /// Returns a sum that is counted elsewhere. It has exactly this class, by which Micrometer distinguishes a counter
    /// from a gauge.
    public static CumulativeSum over(DoubleSupplier counter) {
        var total = new CumulativeSum();
        total.counter = counter;
        return total;
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        sum += value;
    }

    @Override
    public double measure(MetricConfig config, long now) {
        return total();
    }

    private double total() {
        return counter == null ? sum : sum + counter.getAsDouble();
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "(" + total() + ")";
    }
}
