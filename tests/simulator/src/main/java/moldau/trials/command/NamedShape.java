package moldau.trials.command;

import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import moldau.base.sim.Chance;
import moldau.trials.simulation.Focus;
import moldau.trials.simulation.Plan;
import moldau.trials.simulation.Profile;
import moldau.trials.simulation.Profile.Shape;

/// The shapes that `--shape` names, and how often a seed draws each when none is named.
///
/// Each shape gets CPU time in proportion to the mutants that its seeds find in 30 CPU seconds, see [MutantYield]. So
/// its weight is that number divided by the CPU seconds of one seed. It is at least 3, because bugs also lie where no
/// mutant is known.
///
/// A seed means the same within its shape whatever the weights are, so whoever records a seed records its shape too.
enum NamedShape {
    SINGLE(21, _ -> Shape.SINGLE),
    BROKERS(8, _ -> Shape.BROKERS),
    QUORUM(7, _ -> Shape.QUORUM),
    SEPARATE(3, _ -> Shape.SEPARATE),
    CHANGING(3, _ -> Shape.CHANGING),
    VOTING(3, _ -> Shape.VOTING),
    TENDED(3, Shape::tended),
    TRANSACTING(3, Shape::transacting),
    EVERYTHING(3, Shape::everything),
    UNDELETING(3, Shape::undeleting),
    FLUSHED(3, Shape::everything),
    /// It has two clusters, and its faults depend on what happens, so it has no [Plan].
    MIRRORING(19, null),
    MIGRATING(6, seed -> Shape.focused(Focus.MIGRATING, seed)),
    FOREIGN(10, seed -> Shape.focused(Focus.FOREIGN, seed)),
    BACKLOGGED(7, seed -> Shape.focused(Focus.BACKLOGGED, seed)),
    FILLING(3, seed -> Shape.focused(Focus.FILLING, seed)),
    FAILOVER(3, seed -> Shape.focused(Focus.FAILOVER, seed)),
    JITTERY(3, seed -> Shape.focused(Focus.JITTERY, seed)),
    /// It compares two runs of a seed, and has no [Plan] either.
    TWINS(4, null),
    /// It has an operator and no faults, and so no [Plan].
    PLANNED(8, null),
    /// It tells a story of its own, and so has no [Plan].
    READERS(4, null),
    WILD(3, seed -> Shape.focused(Focus.WILD, seed)),
    OLD(8, seed -> Shape.focused(Focus.OLD, seed)),
    UNCLEAN(3, seed -> Shape.focused(Focus.UNCLEAN, seed)),
    PROTOCOL(48, seed -> Shape.focused(Focus.PROTOCOL, seed)),
    HOSTS(3, seed -> Shape.focused(Focus.HOSTS, seed)),
    RECONNECTING(5, seed -> Shape.focused(Focus.RECONNECTING, seed));

    private final int weight;
    private final LongFunction<Shape> cluster;

    NamedShape(int weight, LongFunction<Shape> cluster) {
        this.weight = weight;
        this.cluster = cluster;
    }

    /// @throws IllegalArgumentException if there is no such shape
    static NamedShape named(String name) {
        return Stream.of(values()).filter(each -> each.toString().equals(name)).findFirst().orElseThrow(
                () -> new IllegalArgumentException("no shape " + name + " among " + Stream.of(values()).toList()));
    }

    static NamedShape drawn(long seed) {
        int at = new Chance(seed, "named shape", 0).below(Stream.of(values()).mapToInt(each -> each.weight).sum());
        for (NamedShape each : values()) {
            at -= each.weight;
            if (at < 0) return each;
        }
        throw new AssertionError(at);
    }

    boolean hasPlan() {
        return cluster != null;
    }

    boolean isStory() {
        return this == TWINS || this == PLANNED || this == READERS;
    }

    Plan plan(long seed) {
        Profile profile = Profile.drawn(seed, cluster.apply(seed));
        return Plan.of(seed, this == FLUSHED ? profile.flushedByTopic() : profile);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
