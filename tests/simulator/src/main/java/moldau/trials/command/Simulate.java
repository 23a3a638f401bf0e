package moldau.trials.command;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.trials.scale.ScaleTrial;
import moldau.trials.scale.TrafficTrial;
import moldau.trials.simulation.Focus;
import moldau.trials.simulation.Plan;
import moldau.trials.simulation.Profile;
import moldau.trials.simulation.Report;
import moldau.trials.simulation.Shrinking;
import moldau.trials.simulation.Simulation;
import moldau.trials.simulation.Trace;

/// `./moldau simulate`: puts simulated clusters on trial.
///
/// ```
///   run SEED [--log full] [--until MS]       repeats a run, and tells what happened
///   shrink SEED [--runs N]                   finds few faults that break the same promise
///   swarm --seeds N | --hours H [--from S]   fresh seeds; a JSON line for each failure, shrunk
///         [--broken N] [--shrink no]         ends after so many failures; leaves them as they are
///   swarm --only SEED,SEED                   these
///   scale [--brokers N] [--partitions N]     what a large cluster takes, with the costs of its work
///         [--restarts N] [--loops N]
///   scale --clients N [--loops 1,4,16]       the traffic that brokers carry with so many event loops
///         [--brokers N] [--partitions N] [--spread PARTITIONS_PER_REQUEST] [--megabytes N]
///   else: --shape single|brokers|quorum|changing|voting|tended|transacting|everything|mirroring|undeleting
///                |migrating|foreign|backlogged|filling
///                                             which cluster; else the seed draws it
///        --faults 3,8                        of the seed's faults these only
///        --without F18,F20                   of the seed's faults none of these kinds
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
                    + " | swarm --seeds N | --hours H [--from SEED] | scale [--brokers N] [--partitions N]"
                    + " [--loops N] [--clients N]");
            code = 2;
        }
        System.exit(code);
    }

    /// Nodes write their log only for who asks: KAFKA_LOG4J_ROOT_LOGLEVEL says how much.
    static void quiet() {
        LogProvider.install();
        if (System.getenv("KAFKA_LOG4J_ROOT_LOGLEVEL") == null) LogLevels.ofProcess().silence();
    }

    int run() {
        if (options.text("shape", "").equals("mirroring")) return new MirrorSwarm(options).run();
        return switch (options.word("run, shrink, swarm or scale")) {
            case "run" -> repeat();
            case "shrink" -> shrink();
            case "swarm" -> new Swarm(this::plan, options).run();
            case "scale" -> scale();
            default -> throw new IllegalArgumentException("expected run, shrink, swarm or scale");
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

    private Plan plan(long seed) {
        Profile.Shape shape = switch (options.text("shape", "drawn")) {
            case "drawn" -> Profile.Shape.drawn(seed);
            case "single" -> Profile.Shape.SINGLE;
            case "brokers" -> Profile.Shape.BROKERS;
            case "quorum" -> Profile.Shape.QUORUM;
            case "changing" -> Profile.Shape.CHANGING;
            case "voting" -> Profile.Shape.VOTING;
            case "tended" -> Profile.Shape.tended(seed);
            case "transacting" -> Profile.Shape.transacting(seed);
            case "undeleting" -> Profile.Shape.undeleting(seed);
            case "everything" -> Profile.Shape.everything(seed);
            case "migrating" -> Profile.Shape.focused(Focus.MIGRATING, seed);
            case "foreign" -> Profile.Shape.focused(Focus.FOREIGN, seed);
            case "backlogged" -> Profile.Shape.focused(Focus.BACKLOGGED, seed);
            case "filling" -> Profile.Shape.focused(Focus.FILLING, seed);
            default -> throw new IllegalArgumentException("no shape " + options.text("shape", ""));
        };
        Plan plan = without(Plan.of(seed, Profile.drawn(seed, shape)));
        if (!options.has("faults")) return plan;
        var numbers = new TreeSet<Integer>();
        for (String each : options.text("faults", "").split(",")) {
            if (!each.isEmpty()) numbers.add(Integer.parseInt(each));
        }
        return plan.keeping(numbers);
    }

    /// A kind that was thought of later changes what becomes of a seed.
    private Plan without(Plan plan) {
        var kinds = Set.of(options.text("without", "").split(","));
        return plan.withFaults(plan.faults().stream().filter(each -> !kinds.contains(each.kind().code())).toList());
    }

    private long seed() {
        return Long.decode(options.word("a seed"));
    }

    private int repeat() {
        Plan plan = plan(seed());
        if (options.has("until")) {
            plan = plan.until(Long.parseLong(options.text("until", "")) * 1_000_000);
        }
        boolean full = options.text("log", "").equals("full");
        Report report = Simulation.run(plan, full ? Simulate::line : Trace.NONE);
        tell(report);
        return report.held() ? 0 : 1;
    }

    private static void line(long nanos, String what) {
        System.out.printf("%10d us  %s%n", nanos / 1000, what);
    }

    private static void tell(Report report) {
        System.out.print(report);
        if (report.cause() != null) report.cause().printStackTrace(System.out);
    }

    private int shrink() {
        Report failure = Simulation.run(plan(seed()));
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
