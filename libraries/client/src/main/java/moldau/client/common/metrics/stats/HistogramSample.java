package moldau.client.common.metrics.stats;

import java.util.List;

/// A sample that keeps a histogram of its values.
final class HistogramSample extends SampledStat.Sample {
    final Histogram histogram;

    HistogramSample(Histogram.BinScheme scheme, long now) {
        super(0, now);
        histogram = new Histogram(scheme);
    }

    @Override
    public void reset(long now) {
        super.reset(now);
        histogram.clear();
    }

    /// How many values of all samples fell into a bin.
    static double count(List<SampledStat.Sample> samples, int bin) {
        return samples.stream().mapToDouble(sample -> ((HistogramSample) sample).histogram.counts()[bin]).sum();
    }

    static long total(List<SampledStat.Sample> samples) {
        return samples.stream().mapToLong(sample -> sample.eventCount).sum();
    }
}
