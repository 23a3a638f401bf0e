package moldau.client.common.metrics.stats;

import java.util.List;
import java.util.stream.Stream;
import moldau.client.common.MetricName;
import moldau.client.common.metrics.CompoundStat;
import moldau.client.common.metrics.MetricConfig;

/// The share of recent values that is near each of several given values.
public class Frequencies extends SampledStat implements CompoundStat {
    private final List<Frequency> frequencies;
    private final Histogram.BinScheme scheme;

    /// For a sensor that records 0 and 1. One of the names may be null.
    public static Frequencies forBooleanValues(MetricName falseMetricName, MetricName trueMetricName) {
        Frequency[] named = Stream.of(new Frequency(falseMetricName, 0), new Frequency(trueMetricName, 1))
                .filter(frequency -> frequency.name() != null).toArray(Frequency[]::new);
        if (named.length == 0) throw new IllegalArgumentException("Name the share of false, of true, or both.");
        return new Frequencies(2, 0, 1, named);
    }

    /// Creates the statistic.
    ///
    /// @param min the center of the first bucket
    /// @param max the center of the last bucket
    public Frequencies(int buckets, double min, double max, Frequency... frequencies) {
        super(0);
        if (max < min) throw new IllegalArgumentException("The range " + min + " to " + max + " is empty.");
        if (buckets < Math.max(1, frequencies.length)) {
            throw new IllegalArgumentException(buckets + " buckets are too few: each frequency needs its own.");
        }
        for (Frequency frequency : frequencies) {
            if (frequency.centerValue() < min || frequency.centerValue() > max) {
                throw new IllegalArgumentException(frequency + " lies outside of " + min + " to " + max + ".");
            }
        }
        double halfWidth = (max - min) / (buckets - 1) / 2;
        this.frequencies = List.of(frequencies);
        this.scheme = new Histogram.ConstantBinScheme(buckets, min - halfWidth, max + halfWidth);
    }

    @Override
    public List<NamedMeasurable> stats() {
        return frequencies.stream().map(each -> new NamedMeasurable(each.name(),
                (config, now) -> frequency(config, now, each.centerValue()))).toList();
    }

    /// Returns the share of values in the bucket of `centerValue`, from 0 to 1.
    public double frequency(MetricConfig config, long now, double centerValue) {
        purgeObsoleteSamples(config, now);
        long total = HistogramSample.total(samples);
        return total == 0 ? 0 : HistogramSample.count(samples, scheme.toBin(centerValue)) / total;
    }

    /// How many values there are.
    @Override
    public double combine(List<Sample> samples, MetricConfig config, long now) {
        return HistogramSample.total(samples);
    }

    @Override
    protected Sample newSample(long timeMs) {
        return new HistogramSample(scheme, timeMs);
    }

    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        ((HistogramSample) sample).histogram.record(value);
    }
}
