package moldau.trials.command;

import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.trials.mirroring.MirrorTrial;

/// `run` and `swarm` for the shape `mirroring`. Its faults depend on what happens, so its seeds cannot be shrunk.
final class MirrorSwarm {
    private static final int TWICE_EVERY = 50;

    private final Options options;

    MirrorSwarm(Options options) {
        this.options = options;
    }

    /// @return the exit code
    int run() {
        return switch (options.word("run or swarm")) {
            case "run" -> repeat(Long.decode(options.word("a seed")));
            case "swarm" -> swarm();
            default -> throw new IllegalArgumentException("the shape mirroring has only run and swarm");
        };
    }

    private static int repeat(long seed) {
        MirrorTrial.Outcome outcome = MirrorTrial.run(seed);
        System.out.printf("seed 0x%x  %s after %d ms%n", seed, outcome.cause() == null ? "held" : outcome.invariant(),
                outcome.nanos() / 1_000_000);
        outcome.reached().forEach((state, count) -> System.out.println("  " + count + " x " + state));
        if (outcome.cause() != null) outcome.cause().printStackTrace(System.out);
        return outcome.cause() == null ? 0 : 1;
    }

    private int swarm() {
        long from = Long.decode(options.text("from", "0"));
        long[] seeds = options.has("only")
                ? Stream.of(options.text("only", "").split(",")).mapToLong(Long::decode).toArray()
                : IntStream.range(0, Integer.parseInt(options.text("seeds", "100"))).mapToLong(i -> from + i).toArray();
        int brokenMax = Integer.parseInt(options.text("broken", "" + Integer.MAX_VALUE));
        var reached = new TreeMap<String, Integer>();
        int broken = 0;
        int count = 0;
        for (; count < seeds.length && broken < brokenMax; count++) {
            MirrorTrial.Outcome outcome = MirrorTrial.run(seeds[count]);
            outcome.reached().forEach((state, times) -> reached.merge(state, times, Integer::sum));
            boolean differs = count % TWICE_EVERY == TWICE_EVERY - 1
                    && MirrorTrial.run(seeds[count]).fingerprint() != outcome.fingerprint();
            if (outcome.cause() == null && !differs) continue;
            broken++;
            System.out.printf("{\"seed\":\"0x%x\",\"shape\":\"mirroring\",\"broken\":\"%s\",\"what\":%s}%n",
                    seeds[count], differs ? "determinism" : outcome.invariant(), Swarm.text("" + outcome.cause()));
        }
        System.out.printf("{\"seeds\":%d,\"broken\":%d,\"reached\":%s}%n", count, broken, Swarm.text("" + reached));
        return broken == 0 ? 0 : 1;
    }
}
