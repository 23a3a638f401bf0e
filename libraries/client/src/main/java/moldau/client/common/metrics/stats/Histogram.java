package moldau.client.common.metrics.stats;

import java.util.Arrays;
import java.util.StringJoiner;

/// Counts values by the bin that they fall into.
public class Histogram {
    private final BinScheme scheme;
    private final float[] counts;
    private double total;

    public Histogram(BinScheme binScheme) {
        scheme = binScheme;
        counts = new float[binScheme.bins()];
    }

    public void record(double value) {
        counts[scheme.toBin(value)]++;
        total++;
    }

    /// @param quantile from 0 to 1
    public double value(double quantile) {
        if (total == 0) return Double.NaN;
        if (quantile > 1) return Double.POSITIVE_INFINITY;
        if (quantile < 0) return Double.NEGATIVE_INFINITY;
        int bin = 0;
        for (double upTo = counts[0]; bin < counts.length - 1 && upTo / total <= (float) quantile;) {
            upTo += counts[++bin];
        }
        return scheme.fromBin(bin);
    }

    public float[] counts() {
        return counts;
    }

    public void clear() {
        Arrays.fill(counts, 0);
        total = 0;
    }

    @Override
    public String toString() {
        var text = new StringJoiner(",", "{", "}");
        for (int bin = 0; bin < counts.length; bin++) text.add(scheme.fromBin(bin) + ":" + (long) counts[bin]);
        return text.toString();
    }

    /// Maps values to bins.
    public interface BinScheme {
        int bins();

        int toBin(double value);

        /// Returns the lower bound of a bin, which is infinite for a bin that does not exist.
        double fromBin(int bin);
    }

    /// Bins of one width.
    public static class ConstantBinScheme implements BinScheme {
        private final int bins;
        private final double min;
        private final double width;

        public ConstantBinScheme(int bins, double min, double max) {
            this.bins = twoOrMore(bins);
            this.min = min;
            this.width = (max - min) / bins;
        }

        @Override
        public int bins() {
            return bins;
        }

        @Override
        public int toBin(double value) {
            return Math.clamp((long) ((value - min) / width), 0, bins - 1);
        }

        @Override
        public double fromBin(int bin) {
            return bin < 0 ? Double.NEGATIVE_INFINITY : bin >= bins ? Double.POSITIVE_INFINITY : min + bin * width;
        }
    }

    /// Bins that start at 0, with widths in the ratio 1, 2, 3 and so on.
    public static class LinearBinScheme implements BinScheme {
        private final int bins;
        private final double max;
        private final double firstWidth;

        public LinearBinScheme(int numBins, double max) {
            this.bins = twoOrMore(numBins);
            this.max = max;
            this.firstWidth = max / triangle(numBins - 1);
        }

        private static double triangle(int side) {
            return side * (side + 1.0) / 2;
        }

        @Override
        public int bins() {
            return bins;
        }

        @Override
        public int toBin(double value) {
            if (value < 0) throw new IllegalArgumentException("Linear bins begin at 0 and have none for " + value
                    + ".");
            return value > max ? bins - 1 : (int) (0.5 * Math.sqrt(1 + 8 * value / firstWidth) - 0.5);
        }

        @Override
        public double fromBin(int bin) {
            if (bin >= bins) return Double.POSITIVE_INFINITY;
            return bin < 0 ? Double.NEGATIVE_INFINITY : firstWidth * triangle(bin);
        }
    }

    private static int twoOrMore(int bins) {
        if (bins < 2) throw new IllegalArgumentException("A histogram needs 2 bins or more, not " + bins + ".");
        return bins;
    }
}
