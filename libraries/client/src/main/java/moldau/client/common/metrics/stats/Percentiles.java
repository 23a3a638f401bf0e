package moldau.client.common.metrics.stats;

import java.util.List;
import moldau.client.common.metrics.CompoundStat;
import moldau.client.common.metrics.MetricConfig;

/// Percentiles of recent values, as exact as the bins of a histogram are.
public class Percentiles extends SampledStat implements CompoundStat {
    private final Histogram.BinScheme scheme;
    private final List<Percentile> percentiles;
    private final double min;
    private final double max;

    /// Whether bins are of one width or grow.
    public enum BucketSizing { CONSTANT, LINEAR }

    public Percentiles(int sizeInBytes, double max, BucketSizing bucketing, Percentile... percentiles) {
        this(sizeInBytes, 0, max, bucketing, percentiles);
    }

    public Percentiles(int sizeInBytes, double min, double max, BucketSizing bucketing, Percentile... percentiles) {
        super(0);
        if (bucketing == BucketSizing.LINEAR && min != 0) {
            throw new IllegalArgumentException("Linear bins begin at 0, not at " + min + ".");
        }
        int bins = sizeInBytes / Float.BYTES;
        this.scheme = switch (bucketing) {
            case CONSTANT -> new Histogram.ConstantBinScheme(bins, min, max);
            case LINEAR -> new Histogram.LinearBinScheme(bins, max);
        };
        this.percentiles = List.of(percentiles);
        this.min = min;
        this.max = max;
    }

    @Override
    public List<NamedMeasurable> stats() {
        return percentiles.stream().map(each -> new NamedMeasurable(each.name(),
                (config, now) -> value(config, now, each.percentile() / 100))).toList();
    }

    /// @param quantile from 0 to 1
    public double value(MetricConfig config, long now, double quantile) {
        purgeObsoleteSamples(config, now);
        long total = HistogramSample.total(samples);
        if (total == 0) return Double.NaN;
        double upTo = 0;
        for (int bin = 0; bin < scheme.bins(); bin++) {
            upTo += HistogramSample.count(samples, bin);
            if (upTo / total > quantile) return scheme.fromBin(bin);
        }
        return Double.POSITIVE_INFINITY;
    }

    /// The median.
    @Override
    public double combine(List<Sample> samples, MetricConfig config, long now) {
        return value(config, now, 0.5);
    }

    @Override
    protected Sample newSample(long timeMs) {
        return new HistogramSample(scheme, timeMs);
    }

    @Override
    protected void update(Sample sample, MetricConfig config, double value, long timeMs) {
        ((HistogramSample) sample).histogram.record(Math.clamp(value, min, max));
    }
}
