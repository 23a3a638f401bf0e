package moldau.client.common.metrics.stats;

import moldau.client.common.MetricName;

/// The name for the share of values that are near one value.
public class Frequency {
    private final MetricName name;
    private final double centerValue;

    public Frequency(MetricName name, double centerValue) {
        this.name = name;
        this.centerValue = centerValue;
    }

    public MetricName name() {
        return name;
    }

    public double centerValue() {
        return centerValue;
    }

    @Override
    public String toString() {
        return "Frequency(name=" + name + ", centerValue=" + centerValue + ")";
    }
}
