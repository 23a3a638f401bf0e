package moldau.client.common.metrics;

import java.util.List;
import moldau.client.common.MetricName;

/// A statistic with several values, such as a rate and a total.
public interface CompoundStat extends Stat {
    List<NamedMeasurable> stats();

    /// One value of a compound statistic, with its name.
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
