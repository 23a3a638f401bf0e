package moldau.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The metrics of the node, its topics and groups for one interval. A missing value means unknown.
public final class HistorySample {
    private final long atMs;
    /// Groups arrive in the order of their names, which saves most of the sorting among those that rank the same.
    private final Map<Measured, double[]> values = new LinkedHashMap<>();

    private record Ranked(Measured of, double weight, double then) implements Comparable<Ranked> {
        @Override
        public int compareTo(Ranked other) {
            int order = Double.compare(other.weight, weight);
            if (order == 0) order = Double.compare(other.then, then);
            return order != 0 ? order : of.name().compareTo(other.of.name());
        }
    }

    /// @param atMs the start of the interval
    public HistorySample(long atMs) {
        this.atMs = atMs;
    }

    public long atMs() {
        return atMs;
    }

    /// @param value negative or NaN if it is not known
    public HistorySample put(Measured of, Measure measure, double value) {
        double[] own = values.computeIfAbsent(of, _ -> unknown(of.kind()));
        own[of.kind().measures().indexOf(measure)] = value >= 0 ? value : Double.NaN;
        return this;
    }

    private static double[] unknown(Measured.Kind kind) {
        double[] none = new double[kind.measures().size()];
        Arrays.fill(none, Double.NaN);
        return none;
    }

    /// Returns a value, or NaN if it is not known.
    public double get(Measured of, Measure measure) {
        double[] own = values.get(of);
        return own == null ? Double.NaN : own[of.kind().measures().indexOf(measure)];
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    /// Returns all values. Each array is in the order of [Measured.Kind#measures].
    Map<Measured, double[]> values() {
        return values;
    }

    /// The busiest topics first, or the groups that are furthest behind.
    public List<Measured> all(Measured.Kind kind) {
        Measure then = kind == Measured.Kind.GROUP ? Measure.RECORDS_READ : Measure.SIZE;
        // The keys are computed once, because a node sorts all its groups every ten seconds.
        var ranked = new ArrayList<Ranked>();
        values.forEach((of, own) -> {
            if (of.kind() == kind) ranked.add(new Ranked(of, weight(kind, own), known(kind, own, then)));
        });
        ranked.sort(null);
        return ranked.stream().map(Ranked::of).toList();
    }

    /// Returns the entries by their priority for storage: the node, and then alternately the busiest topics and groups.
    List<Measured> byWorth() {
        var all = new ArrayList<>(all(Measured.Kind.NODE));
        List<Measured> topics = all(Measured.Kind.TOPIC);
        List<Measured> groups = all(Measured.Kind.GROUP);
        for (int i = 0; i < Math.max(topics.size(), groups.size()); i++) {
            if (i < topics.size()) all.add(topics.get(i));
            if (i < groups.size()) all.add(groups.get(i));
        }
        return all;
    }

    /// Whether a topic had no traffic, or a group had neither lag nor progress.
    boolean isQuiet(Measured of) {
        return weight(of.kind(), values.get(of)) == 0;
    }

    private static double weight(Measured.Kind kind, double[] own) {
        return switch (kind) {
            case NODE -> 1;
            case TOPIC -> known(kind, own, Measure.BYTES_IN) + known(kind, own, Measure.BYTES_OUT);
            case GROUP -> known(kind, own, Measure.BEHIND_MS) + Math.signum(known(kind, own, Measure.LAG))
                    + Math.signum(known(kind, own, Measure.RECORDS_READ));
        };
    }

    private static double known(Measured.Kind kind, double[] own, Measure measure) {
        double value = own[kind.measures().indexOf(measure)];
        return Double.isNaN(value) ? 0 : value;
    }
}
