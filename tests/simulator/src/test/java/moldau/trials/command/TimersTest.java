package moldau.trials.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.Task;
import moldau.base.sim.Universe;
import moldau.trials.command.TimerSites.Site;
import moldau.trials.mirroring.MirrorTrial;
import moldau.trials.readers.ReadersTrial;
import moldau.trials.simulation.Guest;
import moldau.trials.simulation.Report;
import moldau.trials.simulation.Simulation;
import moldau.trials.simulation.Trace;
import moldau.trials.twins.PlannedTrial;
import moldau.trials.twins.TwinTrial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Every timer of a node fires in some shape, or timers.txt says why it does not. A job that is never due in a
/// simulation has never met a request or a fault there.
class TimersTest {
    /// So many runs fit into the time limit of a test, so that a failure names the silent timers.
    private static final int SEEDS_MAX = 70;
    private static final int SPECIAL_SEEDS = 6;
    /// Apart from a few special runs, the other shapes have no timer that these lack.
    private static final List<NamedShape> SHAPES = List.of(NamedShape.WILD, NamedShape.OLD, NamedShape.UNDELETING,
            NamedShape.MIRRORING, NamedShape.CHANGING, NamedShape.FILLING, NamedShape.EVERYTHING);
    /// Between the simulated loop and the code that wants a timer lie a few methods at most.
    private static final int FRAMES = 7;

    private final Set<Site> fired = new HashSet<>();

    @Test
    void everyExcusedTimerExists() throws Exception {
        Set<String> excused = excused();

        TimerSites.all().keySet().forEach(each -> excused.remove(each.name()));

        assertEquals(Set.of(), excused, "these methods set no timer");
    }

    /// Seeds are run until every timer has fired, or all are used up.
    @Test
    @Tag("long")
    @Tag("slow")
    void everyTimerFiresInSomeShapeOrThereIsAReason() throws Exception {
        Simulate.quiet();
        Map<Site, Integer> silent = TimerSites.all();
        Set<String> excused = excused();
        silent.keySet().removeIf(each -> excused.contains(each.name()));
        assertFalse(silent.isEmpty());

        // The first of these pins leaders, and the second hands partitions over.
        TwinTrial.run(0, universe -> universe.watchTimers(this::watched));
        PlannedTrial.run(2, universe -> universe.watchTimers(this::watched));
        // In these, nodes come back at other addresses, and groups ask for their offsets while a leader is away.
        for (int seed = 0; seed < SPECIAL_SEEDS; seed++) {
            run(seed, NamedShape.HOSTS);
            ReadersTrial.run(seed, universe -> universe.watchTimers(this::watched));
        }
        for (int seed = 0; seed < SEEDS_MAX && !silent.isEmpty(); seed++) {
            run(seed, SHAPES.get(seed % SHAPES.size()));
            silent.keySet().removeAll(fired);
        }

        var names = new TreeSet<String>();
        silent.forEach((site, line) -> names.add(site.name() + ", line " + line));
        assertEquals(Set.of(), names, "timers that fired in no run");
    }

    private void run(long seed, NamedShape shape) {
        if (!shape.hasPlan()) {
            MirrorTrial.run(seed, universe -> universe.watchTimers(this::watched));
            return;
        }
        Report report = Simulation.run(shape.plan(seed), Trace.NONE, new Guest() {
            @Override
            public void start(Universe universe, String bootstrap) {
                universe.watchTimers(TimersTest.this::watched);
            }

            @Override
            public String whatIsMissing() {
                return "";
            }
        });
        assertTrue(report.held(), report::toString);
    }

    private Task watched(Task timer) {
        List<Site> callers = StackWalker.getInstance().walk(frames -> frames.limit(FRAMES).map(Site::of).toList());
        return () -> {
            fired.addAll(callers);
            timer.run();
        };
    }

    private static Set<String> excused() throws IOException {
        var excused = new TreeSet<String>();
        try (var in = TimersTest.class.getResourceAsStream("timers.txt")) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
                if (line.isBlank() || line.startsWith("#")) continue;
                String[] row = line.split(" +- ", 2);
                assertTrue(row.length == 2 && !row[1].isBlank(), "no reason in: " + line);
                excused.add(row[0]);
            }
        }
        return excused;
    }
}
