package moldau.cli.race;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Runs a workload alternately on each cluster, repeats noisy measurements, and adds the results to the report. Caveats
/// go into the note of each row.
final class ClusterRounds {
    /// A cluster's runs count as consistent if their range is at most this fraction of their median.
    private static final double SPREAD_MAX = 0.15;
    /// While JIT compilation continues, the warm-up is extended up to this multiple of its usual number of runs.
    private static final int WARM_UPS_FACTOR_MAX = 6;
    /// The load generator is single-threaded, so above this fraction of a core it may be the bottleneck.
    private static final double GENERATOR_BUSY = 0.9;

    interface Runner {
        ClusterRun run(long nanos) throws IOException, InterruptedException;
    }

    /// A load on one cluster.
    record Side(String name, Runner runner) {}

    private record Runs(Side side, List<ClusterRun> all) {
        List<Double> figures(ClusterMeasure measure) {
            return all.stream().map(each -> each.figures().getOrDefault(measure, Double.NaN)).sorted().toList();
        }

        /// Returns the range of the runs' figures divided by their median, or 0 if a figure is missing.
        double spread(ClusterMeasure measure) {
            List<Double> sorted = figures(measure);
            return sorted.getLast().isNaN() ? 0 : (sorted.getLast() - sorted.getFirst()) / RaceLine.median(sorted);
        }

        boolean agree() {
            return Stream.of(ClusterMeasure.values()).noneMatch(each -> spread(each) > SPREAD_MAX);
        }

        ClusterUsage usage() {
            return all.stream().map(ClusterRun::usage).reduce(ClusterUsage.nothing(), ClusterUsage::plus);
        }
    }

    private final Race.Size size;
    private final long runNanos;
    private final RaceResults results;

    ClusterRounds(Race.Size size, long runNanos, RaceResults results) {
        this.size = size;
        this.runNanos = runNanos;
        this.results = results;
    }

    /// Warms the brokers up, and measures. If five runs disagree, five of twice the length count in their place.
    ///
    /// @param sides the cluster of interest, and then the one that it is compared with, if any
    /// @return the lines, which are also among the results
    List<RaceLine> measureWarm(String load, List<Side> sides) throws IOException, InterruptedException {
        for (Side each : sides) warmUp(each);
        List<Runs> runs = rounds(sides, runNanos);
        if (size.rounds() >= Race.Size.FULL.rounds() && !runs.stream().allMatch(Runs::agree)) {
            runs = rounds(sides, 2 * runNanos);
        }
        return report(load, runs, true);
    }

    /// Measures without warming up, in runs whose length is part of the load.
    void measureCold(String load, List<Side> sides, long nanos) throws IOException, InterruptedException {
        report(load, rounds(sides, nanos), false);
    }

    private void warmUp(Side side) throws IOException, InterruptedException {
        for (int run = 1; run <= size.warmUps() * WARM_UPS_FACTOR_MAX; run++) {
            if (side.runner.run(runNanos).usage().isWarm() && run >= size.warmUps()) return;
        }
    }

    private List<Runs> rounds(List<Side> sides, long nanos) throws IOException, InterruptedException {
        List<Runs> runs = sides.stream().map(each -> new Runs(each, new ArrayList<>())).toList();
        for (int round = 0; round < size.rounds(); round++) {
            for (Runs each : runs) each.all.add(each.side.runner.run(nanos));
        }
        return runs;
    }

    private List<RaceLine> report(String load, List<Runs> runs, boolean shouldBeWarm) {
        var lines = new ArrayList<RaceLine>();
        for (ClusterMeasure measure : runs.getFirst().all.getFirst().figures().keySet()) {
            String name = load + ": " + measure.text;
            if (runs.stream().anyMatch(each -> each.figures(measure).getLast().isNaN())) {
                results.leaveOut(name, "a run was too short for this figure; raise --seconds");
                continue;
            }
            var notes = new ArrayList<String>();
            for (Runs each : runs) {
                if (lines.isEmpty()) notes.addAll(notesOnLoad(each, shouldBeWarm));
                if (each.spread(measure) > SPREAD_MAX) {
                    notes.add("the " + each.all.size() + " runs of " + each.side.name + " disagree by "
                            + percent(each.spread(measure)));
                }
            }
            boolean hasPeer = runs.size() > 1;
            lines.add(new RaceLine("Cluster", hasPeer ? runs.getLast().side.name : "no other cluster", name,
                    measure.unit, runs.getFirst().figures(measure),
                    hasPeer ? runs.getLast().figures(measure) : List.of(), "", String.join("; ", notes)));
            results.add(lines.getLast());
        }
        return lines;
    }

    private static List<String> notesOnLoad(Runs runs, boolean shouldBeWarm) {
        ClusterUsage usage = runs.usage();
        double cores = (double) usage.generatorNanos() / usage.delivered().nanos();
        String share = usage.brokerNanos() == 0 ? "" : ", which is "
                + percent((double) usage.generatorNanos() / (usage.generatorNanos() + usage.brokerNanos()))
                + " of its and the brokers' CPU";
        String generator = "on " + runs.side.name + " the generator used " + percent(cores) + " of a core" + share
                + (cores > GENERATOR_BUSY ? ", and may have been the limit" : "");
        if (!shouldBeWarm || usage.isWarm()) return List.of(generator);
        return List.of(generator, runs.side.name + " was not warm: its compilers added "
                + percent((double) usage.compilerNanos() / usage.brokerNanos()) + " to its CPU");
    }

    private static String percent(double part) {
        return part < 0.01 ? "less than 1 %" : String.format(Locale.ROOT, "%.0f %%", 100 * part);
    }
}
