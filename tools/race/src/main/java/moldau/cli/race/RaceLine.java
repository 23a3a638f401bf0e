package moldau.cli.race;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/// One row of the report, with each round's figure for both systems. Lower is better, except for throughput.
///
/// @param theirs empty if the other system did not run
/// @param profile a summary of Moldau's CPU profile; empty if none was taken
/// @param note caveats about the figures; may be empty
record RaceLine(String section, String peer, String name, String unit, List<Double> ours, List<Double> theirs,
        String profile, String note) {
    /// The target ratio of Moldau's figure to the other system's. A CPU benchmark above it is profiled.
    static final double GOAL = 0.5;
    static final String RATE_UNIT = "MB/s, higher is better";

    private static final MathContext DIGITS = new MathContext(3);

    RaceLine {
        assert !ours.isEmpty() && (theirs.isEmpty() || ours.size() == theirs.size()) : "each round has both sides";
        ours = ours.stream().sorted().toList();
        theirs = theirs.stream().sorted().toList();
    }

    RaceLine(String section, String peer, String name, String unit, List<Double> ours, List<Double> theirs,
            String profile) {
        this(section, peer, name, unit, ours, theirs, profile, "");
    }

    RaceLine profiled(String text) {
        return new RaceLine(section, peer, name, unit, ours, theirs, text, note);
    }

    /// Returns a line that divides each side's figures by that side's median in `base`.
    RaceLine dividedBy(RaceLine base, String name) {
        return new RaceLine(section, peer, name, "times", ours.stream().map(each -> each / median(base.ours)).toList(),
                theirs.stream().map(each -> each / median(base.theirs)).toList(), "");
    }

    /// NaN if a side did not run, or used less than the meter can tell.
    double ratio() {
        if (theirs.isEmpty()) return Double.NaN;
        return median(ours) > 0 && median(theirs) > 0 ? median(ours) / median(theirs) : Double.NaN;
    }

    String ratioText() {
        return Double.isNaN(ratio()) ? "unknown" : String.format(Locale.ROOT, "%.2f", ratio());
    }

    static double median(List<Double> sorted) {
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /// Formats the median, followed by the minimum and maximum if there were several rounds.
    static String figures(List<Double> sorted) {
        if (sorted.isEmpty()) return "not measured";
        if (median(sorted) <= 0) return "too small to measure";
        String spread = " (" + number(sorted.getFirst()) + " to " + number(sorted.getLast()) + ")";
        return number(median(sorted)) + (sorted.size() > 1 ? spread : "");
    }

    static String number(double figure) {
        return BigDecimal.valueOf(figure).round(DIGITS).stripTrailingZeros().toPlainString();
    }
}
