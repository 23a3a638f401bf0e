package moldau.trials.command;

import java.util.ArrayList;
import java.util.List;
import moldau.base.sim.Chance;

/// Runs seeds of the simulator with a few planted exceptions each, under the agent [Planter]. Every promise must hold
/// as without them, and each exception must be reported. It prints one line for each seed.
///
/// It takes `--from`, `--seeds` and `--shape`, as the swarm does.
public final class PlantingSwarm {
    /// So few that no replica stays offline.
    private static final int PLANTS = 3;
    private static final int GAP_CALLS_MIN = 20_000;
    private static final int GAP_DOUBLINGS = 7;

    private final Chance chance;
    private final List<Place> planted = new ArrayList<>();

    private PlantingSwarm(long seed) {
        chance = new Chance(seed, "planting", 0);
    }

    public static void main(String[] args) {
        Simulate.quiet();
        var options = new Options(args);
        long from = Long.decode(options.text("from", "0"));
        boolean haveAllHeld = true;
        for (long seed = from; seed < from + Long.parseLong(options.text("seeds", "1")); seed++) {
            haveAllHeld &= new PlantingSwarm(seed).run(SeedRun.of(seed, options));
        }
        System.exit(haveAllHeld ? 0 : 1);
    }

    private boolean run(SeedRun run) {
        int reportsBefore = Planter.reports();
        wish();
        SeedRun.Result result = run.run();
        Planter.plant(null);
        int reports = Planter.reports() - reportsBefore;
        String outcome = !result.held() ? "BROKEN " + result.invariant() + ": " + result.what()
                : reports != planted.size() ? "BROKEN: " + reports + " reports" : "held";
        System.out.printf("0x%x %s %s, planted %d: %s%n", run.seed(), run.shape(), outcome, planted.size(), planted);
        if (result.report() != null && result.report().cause() != null) {
            result.report().cause().printStackTrace(System.out);
        }
        return outcome.equals("held");
    }

    private void wish() {
        long gap = (long) (GAP_CALLS_MIN + chance.below(GAP_CALLS_MIN)) << chance.below(GAP_DOUBLINGS);
        Planter.plant(new Planter.Wish(chance.bits(), gap, Place::isContained, place -> {
            planted.add(place);
            if (planted.size() < PLANTS) wish();
        }));
    }
}
