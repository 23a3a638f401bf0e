package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;

/// Draws the faults that damage single files. Each group has its own random stream and numbers, so that it changes no
/// other fault of a seed.
enum FileFaults {
    LOSSES("file loss", "file losses", 1_180_000, 3, 4000, FaultKind.OF_FILES),
    METADATA("metadata loss", "metadata losses", 1_185_000, 10, 8000, List.of(FaultKind.LOSE_METADATA)),
    INDEXES("index damage", "damaged indexes", 1_190_000, 2, 2000, List.of(FaultKind.SPOIL_SEARCH_INDEXES)),
    BY_HAND("deletion by hand", "deletions by hand", 1_192_000, 3, 3000,
            List.of(FaultKind.DELETE_FILES, FaultKind.DELETE_OPEN_FILES)),
    /// Drawn often, because the [Budget] allows it only while all replicas are in sync.
    COMPACTED("compacted rot", "compacted rots", 1_195_000, 3, 300, List.of(FaultKind.ROT_COMPACTED));

    private final String faultStream;
    private final String seedStream;
    private final int firstNumber;
    private final int oneInSeeds;
    private final int everyMs;
    private final List<FaultKind> kinds;

    FileFaults(String faultStream, String seedStream, int firstNumber, int oneInSeeds, int everyMs,
            List<FaultKind> kinds) {
        this.faultStream = faultStream;
        this.seedStream = seedStream;
        this.firstNumber = firstNumber;
        this.oneInSeeds = oneInSeeds;
        this.everyMs = everyMs;
        this.kinds = kinds;
    }

    static List<Fault> drawn(long seed, Profile profile, long untilNanos) {
        var faults = new ArrayList<Fault>();
        for (FileFaults each : values()) {
            if (!each.appliesTo(profile) || new Chance(seed, each.seedStream, 0).below(each.oneInSeeds) > 0) continue;
            faults.addAll(Fault.drawn(seed, each.faultStream, each.firstNumber, each.kinds, each.everyMs,
                    profile.troubles(), untilNanos));
        }
        return faults;
    }

    /// Rot needs a compacted topic with other replicas, and a scrubber that no wild setting can switch off.
    private boolean appliesTo(Profile profile) {
        Profile.Shape shape = profile.shape();
        return this != COMPACTED || (shape.isTended() || shape.isTransacting()) && profile.storage().replicas() > 2
                && shape.focus() != Focus.WILD;
    }
}
