package moldau.client.common.metrics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// How metrics are sampled, tagged and bounded.
public class MetricConfig {
    public static final int DEFAULT_NUM_SAMPLES = 2;

    private Quota quota;
    private int samples = DEFAULT_NUM_SAMPLES;
    private long eventWindow = Long.MAX_VALUE;
    private long timeWindowMs = 30_000;
    private Map<String, String> tags = new LinkedHashMap<>();
    private Sensor.RecordingLevel level = Sensor.RecordingLevel.INFO;

    /// Returns the quota, or null if there is none.
    public Quota quota() {
        return quota;
    }

    public MetricConfig quota(Quota quota) {
        this.quota = quota;
        return this;
    }

    /// Returns the number of values after which a sample is complete.
    public long eventWindow() {
        return eventWindow;
    }

    public MetricConfig eventWindow(long window) {
        eventWindow = window;
        return this;
    }

    /// Returns the time after which a sample is complete.
    public long timeWindowMs() {
        return timeWindowMs;
    }

    public MetricConfig timeWindow(long window, TimeUnit unit) {
        timeWindowMs = unit.toMillis(window);
        return this;
    }

    public Map<String, String> tags() {
        return tags;
    }

    public MetricConfig tags(Map<String, String> tags) {
        this.tags = tags;
        return this;
    }

    public int samples() {
        return samples;
    }

    public MetricConfig samples(int samples) {
        if (samples < 1) throw new IllegalArgumentException("A metric needs 1 sample or more, not " + samples + ".");
        this.samples = samples;
        return this;
    }

    public Sensor.RecordingLevel recordLevel() {
        return level;
    }

    public MetricConfig recordLevel(Sensor.RecordingLevel recordingLevel) {
        level = recordingLevel;
        return this;
    }
}
