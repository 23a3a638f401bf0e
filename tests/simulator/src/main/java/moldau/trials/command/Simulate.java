package moldau.trials.command;

import java.util.List;
import java.util.stream.Stream;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.trials.mirroring.MirrorTrial;
import moldau.trials.scale.ScaleTrial;
import moldau.trials.scale.TrafficTrial;
import moldau.trials.simulation.Plan;
import moldau.trials.simulation.Report;
import moldau.trials.simulation.Shrinking;
import moldau.trials.simulation.Simulation;
import moldau.trials.simulation.Trace;

/// `./moldau simulate`: puts simulated clusters on trial.
///
/// ```
///   run SEED [--log full] [--until MS]       repeats a run, and tells what happened
///   shrink SEED [--runs N]                   finds few faults that break the same promise
///   swarm --seeds N | --minutes M | --hours H | --cpu SECONDS
///         [--from S] [--threads N]           fresh seeds; a JSON line for each failure, shrunk
///         [--broken N] [--shrink no]         ends after so many failures; leaves them as they are
///   swarm --only SEED,SEED                   these
///   scale [--brokers N] [--partitions N]     what a large cluster takes, with the costs of its work
///         [--restarts N] [--loops N]
///   scale --clients N [--loops 1,4,16]       the traffic that brokers carry with so many event loops
///         [--brokers N] [--partitions N] [--spread PARTITIONS_PER_REQUEST] [--megabytes N]
///   explore --all N                          every short history of one partition, see ExploreCommand
///   else: --shape NAME                       which cluster, see NamedShape; else the seed draws one of all
///        --faults 3,8                        of the seed's faults these only
///        --without F18,F20                   of the seed's faults none of these kinds
///        --past yes|no                       whether the cluster begins old; else half of the seeds do
///        --thorough yes|no                   postpone refused faults, check every commit; else yes without --shape
/// ```
///
/// Exit code 0 if every promise was kept, 1 if one broke, 2 if the command is not understood.
public final class Simulate {
    private static final int SHRINK_RUNS = 150;

    private final Options options;

    Simulate(String[] args) {
        options = new Options(args);
    }

    public static void main(String[] args) {
        quiet();
        int code;
        try {
            code = new Simulate(args).run();
        } catch (IllegalArgumentException notUnderstood) {
            System.err.println("moldau simulate: " + notUnderstood.getMessage());
            System.err.println("  run SEED [--log full] [--until MS] | shrink SEED [--runs N]"
                    + " | swarm --seeds N | --minutes M | --hours H [--from SEED] [--threads N]"
                    + " | scale [--brokers N] [--partitions N] [--loops N] [--clients N]"
                    + " | explore --events KIND,KIND | --all N | --walks N");
            code = 2;
        }
        System.exit(code);
    }

    /// Nodes write their log only for who asks: KAFKA_LOG4J_ROOT_LOGLEVEL says how much.
    static void quiet() {
        if (System.getenv("KAFKA_LOG4J_ROOT_LOGLEVEL") == null) {
            LogProvider.install();
            LogLevels.ofProcess().silence();
        } else {
            // Logback's usual start waits for a slow reader, such as a pager. A node's queue would drop lines.
            LogLevels.ofProcess().obey(System.getenv());
        }
    }

    int run() {
        return switch (options.word("run, shrink, swarm, scale or explore")) {
            case "run" -> repeat();
            case "shrink" -> shrink();
            case "swarm" -> new Swarm(options).run();
            case "scale" -> scale();
            case "explore" -> new ExploreCommand(options).run();
            default -> throw new IllegalArgumentException("expected run, shrink, swarm, scale or explore");
        };
    }

    private int scale() {
        if (options.has("clients")) return traffic();
        new ScaleTrial(number("brokers", 10), number("partitions", 10_000), number("loops", 2), System.out::println)
                .run(number("restarts", 2));
        return 0;
    }

    private int traffic() {
        var load = new TrafficTrial.Load(number("brokers", 1), number("partitions", 256), number("clients", 0),
                number("spread", 1), number("megabytes", 200) * 1_000_000L);
        List<Integer> loops = Stream.of(options.text("loops", "1,4,16").split(",")).map(Integer::valueOf).toList();
        TrafficTrial.compare(load, loops, System.out::println);
        return 0;
    }

    private int number(String option, int otherwise) {
        return Integer.parseInt(options.text(option, "" + otherwise));
    }

    private SeedRun seed() {
        return SeedRun.of(Long.decode(options.word("a seed")), options);
    }

    private int repeat() {
        SeedRun run = seed();
        System.out.println("shape " + run.shape());
        if (run.shape().isStory()) return repeatStory(run);
        if (!run.shape().hasPlan()) return repeatMirroring(run);
        Plan plan = run.plan();
        if (options.has("until")) {
            plan = plan.until(Long.parseLong(options.text("until", "")) * 1_000_000);
        }
        boolean full = options.text("log", "").equals("full");
        Report report = Simulation.run(plan, full ? Simulate::line : Trace.NONE);
        tell(report);
        return report.held() ? 0 : 1;
    }

    private static int repeatStory(SeedRun run) {
        SeedRun.Result result = run.run();
        System.out.printf("seed 0x%x  %s%n", run.seed(),
                result.held() ? "held" : result.invariant() + ": " + result.what());
        result.reached().forEach((state, count) -> System.out.println("  " + count + " x " + state));
        return result.held() ? 0 : 1;
    }

    private static int repeatMirroring(SeedRun run) {
        MirrorTrial.Outcome outcome = run.runMirroring();
        System.out.printf("seed 0x%x  %s after %d ms%n", run.seed(),
                outcome.cause() == null ? "held" : outcome.invariant(), outcome.nanos() / 1_000_000);
        outcome.reached().forEach((state, count) -> System.out.println("  " + count + " x " + state));
        if (outcome.cause() != null) outcome.cause().printStackTrace(System.out);
        return outcome.cause() == null ? 0 : 1;
    }

    private static void line(long nanos, String what) {
        System.out.printf("%10d us  %s%n", nanos / 1000, what);
    }

    private static void tell(Report report) {
        System.out.print(report);
        if (report.cause() != null) report.cause().printStackTrace(System.out);
    }

    private int shrink() {
        Plan plan = seed().plan();
        Report failure = Simulation.run(plan);
        // A swarm runs its seeds thoroughly, and whoever copies only a seed and its shape means that run.
        if (failure.held() && !plan.isThorough() && !options.has("thorough")) {
            System.out.println("this run holds, so it is repeated with --thorough yes");
            failure = Simulation.run(seed().plan(true));
        }
        if (failure.held()) {
            System.out.println("nothing to shrink: every promise was kept");
            return 0;
        }
        int runs = Integer.parseInt(options.text("runs", "" + SHRINK_RUNS));
        Report least = Shrinking.of(failure, runs, smaller -> System.out.println(
                smaller.plan().faults().size() + " faults: " + smaller.violation()));
        Simulation.run(least.plan(), options.text("log", "").equals("full")
                ? Simulate::line : Trace.NONE);
        tell(least);
        return 1;
    }
}
