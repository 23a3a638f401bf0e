package moldau.client.common.metrics.stats;

import moldau.client.common.MetricName;

/// The name of a percentile, which goes from 0 to 100.
public class Percentile {
    private final MetricName name;
    private final double percentile;

    public Percentile(MetricName name, double percentile) {
        this.name = name;
        this.percentile = percentile;
    }

    public MetricName name() {
        return name;
    }

    public double percentile() {
        return percentile;
    }
}
