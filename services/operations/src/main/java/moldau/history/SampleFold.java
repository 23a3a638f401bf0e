package moldau.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Aggregates several samples into one. Unknown values are ignored, and do not count as zero.
final class SampleFold {
    private static final class Sums {
        final double[] values;
        final double[] weights;

        Sums(int count) {
            values = new double[count];
            weights = new double[count];
        }
    }

    private final Map<Measured, Sums> sums = new HashMap<>();

    /// @param weight the duration that the sample covers
    void add(HistorySample sample, long weight) {
        sample.values().forEach((of, values) -> {
            Sums own = sums.computeIfAbsent(of, _ -> new Sums(values.length));
            for (int i = 0; i < values.length; i++) {
                if (Double.isNaN(values[i])) continue;
                own.values[i] = switch (of.kind().measures().get(i).over()) {
                    case MEAN -> own.values[i] + values[i] * weight;
                    case MOST -> Math.max(own.values[i], values[i]);
                    case LEAST -> own.weights[i] == 0 ? values[i] : Math.min(own.values[i], values[i]);
                };
                own.weights[i] += weight;
            }
        });
    }

    HistorySample result(long atMs) {
        var sample = new HistorySample(atMs);
        sums.forEach((of, own) -> {
            List<Measure> measures = of.kind().measures();
            for (int i = 0; i < measures.size(); i++) {
                if (own.weights[i] == 0) continue;
                boolean isMean = measures.get(i).over() == Measure.Over.MEAN;
                sample.put(of, measures.get(i), isMean ? own.values[i] / own.weights[i] : own.values[i]);
            }
        });
        return sample;
    }
}
