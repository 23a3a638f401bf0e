package moldau.client.common.metrics;

import java.util.List;
import moldau.client.common.MetricName;

/// A statistic that comes to several numbers, such as a rate and a total.
public interface CompoundStat extends Stat {
    List<NamedMeasurable> stats();

    /// One of the numbers.
    class NamedMeasurable {
        private final MetricName name;
        private final Measurable stat;

        public NamedMeasurable(MetricName name, Measurable stat) {
            this.name = name;
            this.stat = stat;
        }

        public MetricName name() {
            return name;
        }

        public Measurable stat() {
            return stat;
        }
    }
}
