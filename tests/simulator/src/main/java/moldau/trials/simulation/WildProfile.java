package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;
import moldau.base.sim.Weather;
import moldau.trials.wild.Wilderness;

/// What a seed of the shape `wild` or `old` draws otherwise than the other shapes with a [Focus].
final class WildProfile {
    private static final int[] BROKERS = {1, 1, 2, 3, 3};
    private static final int SECONDS = 12;
    private static final long WIRE_NANOS_MIN = 100_000;
    private static final int NUMBERS_APART = 10_000;

    /// A kind of fault, and the typical time between two of them.
    private record Rate(FaultKind kind, int everyMs) {}

    private static final List<Rate> OF_BOTH = List.of(new Rate(FaultKind.WRONG_NUMBERS, 300),
            new Rate(FaultKind.CROWD, 3000), new Rate(FaultKind.LARGE_BATCH, 5000));
    private static final List<Rate> OF_WILD =
            List.of(new Rate(FaultKind.WILD_SETTINGS, 200), new Rate(FaultKind.WILD_FILE, 3000));
    private static final List<Rate> OF_OLD = List.of(new Rate(FaultKind.LEAP_CLOCKS, 2500));

    private WildProfile() {}

    static Profile.Shape shape(Focus focus, long seed) {
        int brokers = BROKERS[new Chance(seed, "focus", 0).below(BROKERS.length)];
        return new Profile.Shape(1, brokers, true, 1, false, true, false, false, focus);
    }

    /// The usual faults are rarer, so that the cluster is up when the wild ones come. The size of a message takes no
    /// time, as TLS needs it, and a round trip takes some, so that a node that polls without a pause costs little.
    static Profile of(long seed, Profile like) {
        Profile.Troubles usual = like.troubles();
        var troubles = new Profile.Troubles(usual.kinds(), 2 * usual.everyMs(), usual.lastsMs(),
                2 * usual.ambushEveryMs(), List.of(), 0);
        Weather drawn = like.weather();
        var weather = new Weather(drawn.mailNanos(), Math.max(WIRE_NANOS_MIN, drawn.wireNanos()), drawn.workNanos(),
                Long.MAX_VALUE / 1000, Wilderness.windowBytes(seed), 0, drawn.connectTimeoutNanos(),
                drawn.refusesPostPerMillion(), drawn.resetsPerMillion());
        return new Profile(like.shape(), like.storage(), like.load(), troubles, weather, SECONDS);
    }

    /// A seed leaves out a quarter of the kinds, so that the others sometimes meet a cluster that works.
    ///
    /// @param from the number of the first fault
    static List<Fault> faults(long seed, Profile profile, int from, long untilNanos) {
        var rates = new ArrayList<>(OF_BOTH);
        rates.addAll(profile.shape().focus() == Focus.OLD ? OF_OLD : OF_WILD);
        var faults = new ArrayList<Fault>();
        for (int i = 0; i < rates.size(); i++) {
            Rate rate = rates.get(i);
            if (new Chance(seed, "wild kinds", i).below(4) == 0) continue;
            faults.addAll(Fault.drawn(seed, "wild", from + i * NUMBERS_APART, List.of(rate.kind), rate.everyMs,
                    profile.troubles(), untilNanos));
        }
        return faults;
    }
}
