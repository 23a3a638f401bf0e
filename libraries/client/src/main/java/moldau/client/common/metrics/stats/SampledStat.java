package moldau.client.common.metrics.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.client.common.metrics.MeasurableStat;
import moldau.client.common.metrics.MetricConfig;

/// A statistic over the last few time windows. Each window is a sample, and old samples are reused.
public abstract class SampledStat implements MeasurableStat {
    protected List<Sample> samples = new ArrayList<>(MetricConfig.DEFAULT_NUM_SAMPLES + 1);

    private final double initialValue;
    private int current;
    private long ownWindowMs = -1;

    public SampledStat(double initialValue) {
        this.initialValue = initialValue;
    }

    @Override
    public void record(MetricConfig config, double value, long timeMs) {
        Sample sample = current(timeMs);
        if (sample.isComplete(timeMs, config)) {
            // The ring has one sample more than configured, because the oldest may still overlap the measured period.
            current = (current + 1) % (config.samples() + 1);
            if (current == samples.size()) samples.add(newSample(timeMs));
            else samples.get(current).reset(timeMs);
            sample = samples.get(current);
        }
        update(sample, config, value, timeMs);
        sample.eventCount++;
        sample.lastEventMs = timeMs;
    }

    protected Sample newSample(long timeMs) {
        return new Sample(initialValue, timeMs, ownWindowMs);
    }

    @Override
    public double measure(MetricConfig config, long now) {
        purgeObsoleteSamples(config, now);
        return combine(samples, config, now);
    }

    public Sample current(long timeMs) {
        if (samples.isEmpty()) samples.add(newSample(timeMs));
        return samples.get(current);
    }

    public Sample oldest(long now) {
        Sample oldest = current(now);
        for (Sample sample : samples) {
            if (sample.startTimeMs < oldest.startTimeMs) oldest = sample;
        }
        return oldest;
    }

    /// Gives this statistic another window than its configuration has.
    protected void withTimeWindow(long window, TimeUnit unit) {
        ownWindowMs = unit.toMillis(window);
    }

    protected abstract void update(Sample sample, MetricConfig config, double value, long timeMs);

    public abstract double combine(List<Sample> samples, MetricConfig config, long now);

    /// Empties the samples whose last value is older than all windows together.
    protected void purgeObsoleteSamples(MetricConfig config, long now) {
        long span = config.samples() * (ownWindowMs > 0 ? ownWindowMs : config.timeWindowMs());
        for (Sample sample : samples) {
            if (now - sample.lastEventMs >= span) sample.reset(now);
        }
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + samples;
    }

    /// The aggregate of one window's values.
    protected static class Sample {
        public double initialValue;
        public long eventCount;
        public long startTimeMs;
        public long lastEventMs;
        public double value;
        /// The length of the window, or a negative number if the configuration's applies.
        public long timeWindowMs;

        public Sample(double initialValue, long now) {
            this(initialValue, now, -1);
        }

        public Sample(double initialValue, long now, long timeWindowMs) {
            this.initialValue = initialValue;
            this.value = initialValue;
            this.startTimeMs = now;
            this.lastEventMs = now;
            this.timeWindowMs = timeWindowMs;
        }

        public void reset(long now) {
            value = initialValue;
            eventCount = 0;
            startTimeMs = now;
            lastEventMs = now;
        }

        public boolean isComplete(long timeMs, MetricConfig config) {
            return timeMs - startTimeMs >= (timeWindowMs > 0 ? timeWindowMs : config.timeWindowMs())
                    || eventCount >= config.eventWindow();
        }

        @Override
        public String toString() {
            return value + " of " + eventCount + " values since " + startTimeMs;
        }
    }
}
