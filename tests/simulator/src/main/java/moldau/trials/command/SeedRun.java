package moldau.trials.command;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.trials.mirroring.MirrorTrial;
import moldau.trials.past.ClusterPast;
import moldau.trials.readers.ReadersTrial;
import moldau.trials.simulation.Fault;
import moldau.trials.simulation.Plan;
import moldau.trials.simulation.Report;
import moldau.trials.simulation.Shrinking;
import moldau.trials.simulation.Simulation;
import moldau.trials.twins.PlannedTrial;
import moldau.trials.twins.TwinTrial;

/// One seed in its shape, with the faults that the options `--without` and `--faults` leave.
record SeedRun(long seed, NamedShape shape, Options options) {
    /// What became of a run of any shape.
    ///
    /// @param invariant the one that broke; empty if all held
    /// @param report null for a shape without a plan
    record Result(String invariant, String what, long nanos, long events, long fingerprint,
            Map<String, Integer> reached, Report report) {
        static Result of(Report report) {
            String what = report.held() ? "" : report.violation().what() + where(report.cause());
            return new Result(report.invariant(), what, report.nanos(), report.events(), report.fingerprint(),
                    report.reached(), report);
        }

        private static String where(Throwable cause) {
            if (cause == null) return "";
            if (cause.getCause() != null) return where(cause.getCause());
            return Stream.of(cause.getStackTrace()).filter(each -> each.getClassName().startsWith("moldau.")).limit(4)
                    .map(each -> each.getFileName() + ':' + each.getLineNumber())
                    .collect(Collectors.joining(", ", " at ", ""));
        }

        static Result failure(String invariant, String what) {
            return new Result(invariant, what, 0, 0, 0, Map.of(), null);
        }

        boolean held() {
            return invariant.isEmpty();
        }

        /// The same failure with few faults, as far as so many runs find one.
        Result shrunk(int runs) {
            return report == null ? this : of(Shrinking.of(report, runs, _ -> { }));
        }

        List<Fault> faults() {
            return report == null ? List.of() : report.plan().faults();
        }
    }

    static SeedRun of(long seed, Options options) {
        NamedShape shape = options.has("shape") ? NamedShape.named(options.text("shape", "")) : NamedShape.drawn(seed);
        return new SeedRun(seed, shape, options);
    }

    /// @throws IllegalArgumentException if the shape has none
    Plan plan() {
        return plan(isThorough());
    }

    Plan plan(boolean isThorough) {
        if (!shape.hasPlan()) throw new IllegalArgumentException("the faults of the shape " + shape + " are fixed");
        Plan plan = shape.plan(seed).withPast(hasPast());
        if (isThorough) plan = plan.thorough();
        // A kind that was thought of later changes what becomes of a seed, so a recorded seed may leave it out.
        Set<String> kinds = listed("without").collect(Collectors.toSet());
        plan = plan.withFaults(plan.faults().stream().filter(each -> !kinds.contains(each.kind().code())).toList());
        if (!options.has("faults")) return plan;
        return plan.keeping(listed("faults").map(Integer::valueOf).collect(Collectors.toSet()));
    }

    private boolean hasPast() {
        return options.yes("past", ClusterPast.isDrawn(seed));
    }

    /// A seed that is recorded with only its shape stays the run that it was.
    private boolean isThorough() {
        return options.yes("thorough", !options.has("shape"));
    }

    private Stream<String> listed(String option) {
        return Stream.of(options.text(option, "").split(",")).filter(each -> !each.isEmpty());
    }

    Result run() {
        if (shape.hasPlan()) return Result.of(Simulation.run(plan()));
        if (shape.isStory()) {
            TwinTrial.Comparison it = shape == NamedShape.TWINS ? TwinTrial.run(seed)
                    : shape == NamedShape.PLANNED ? PlannedTrial.run(seed) : ReadersTrial.run(seed);
            return new Result(it.invariant(), it.what(), it.nanos(), it.events(), it.fingerprint(), it.reached(), null);
        }
        MirrorTrial.Outcome outcome = runMirroring();
        return new Result(outcome.invariant(), outcome.cause() == null ? "" : outcome.cause().toString(),
                outcome.nanos(), 0, outcome.fingerprint(), outcome.reached(), null);
    }

    MirrorTrial.Outcome runMirroring() {
        return hasPast() ? MirrorTrial.runWithPast(seed) : MirrorTrial.run(seed);
    }

    /// The command that repeats it.
    String command() {
        var command = new StringBuilder(String.format("./moldau simulate run 0x%x --shape %s", seed, shape));
        for (String each : List.of("without", "faults", "past")) {
            String value = options.text(each, "");
            if (!value.isEmpty()) command.append(" --").append(each).append(' ').append(value);
        }
        if (shape.hasPlan() && isThorough()) command.append(" --thorough yes");
        return command.toString();
    }
}
