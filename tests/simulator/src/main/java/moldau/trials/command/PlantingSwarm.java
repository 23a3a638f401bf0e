package moldau.trials.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Containment.Part;
import moldau.base.sim.Chance;

/// Runs seeds of the simulator with planted exceptions, under the agent [Planter]. Every promise must hold
/// as without them, and each exception must be reported. It prints one line for each seed.
///
/// It takes `--from`, `--seeds` and `--shape`, as the swarm does.
public final class PlantingSwarm {
    private static final int PLANTS_MAX = 30;
    /// After one more the replica could stay offline, and the run would not settle.
    private static final int DROPS_MAX = 3;
    private static final int GAP_CALLS_MIN = 10_000;
    private static final int GAP_DOUBLINGS = 6;
    /// A wish for a part that does not run is given up after so many places.
    private static final int PLACES_MAX = 300;
    private static final List<Part> PARTS = List.of(Part.REQUEST, Part.PARTITION, Part.COORDINATOR, Part.JOB);

    private final Chance chance;
    private final List<Place> planted = new ArrayList<>();
    private final Map<String, Integer> drops = new HashMap<>();
    private int reports;
    private int places;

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
        Planter.listen(this::reported);
        wish();
        SeedRun.Result result = run.run();
        Planter.plant(null);
        String outcome = !result.held() ? "BROKEN " + result.invariant() + ": " + result.what()
                : reports != planted.size() ? "BROKEN: " + reports + " reports" : "held";
        System.out.printf("0x%x %s %s, planted %d%n", run.seed(), run.shape(), outcome, planted.size());
        if (!outcome.equals("held")) System.out.println(planted);
        if (result.report() != null && result.report().cause() != null) {
            result.report().cause().printStackTrace(System.out);
        }
        return outcome.equals("held");
    }

    private void wish() {
        long gap = (long) (GAP_CALLS_MIN + chance.below(GAP_CALLS_MIN)) << chance.below(GAP_DOUBLINGS);
        Part part = PARTS.get(chance.below(PARTS.size()));
        places = 0;
        Planter.plant(new Planter.Wish(chance.bits(), gap,
                place -> (++places > PLACES_MAX || place.part() == part) && place.isContained(), planted::add));
    }

    /// The next exception is planted only when this one has been caught.
    private void reported(Part part, String subject) {
        reports++;
        if (part == Part.PARTITION || part == Part.COORDINATOR) drops.merge(subject, 1, Integer::sum);
        if (reports < PLANTS_MAX && !drops.containsValue(DROPS_MAX)) wish();
    }
}
