package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A few seeds of the shape `mirroring`. `moldau simulate swarm --shape mirroring` runs more.
@Tag("long")
class MirrorTrialTest {
    @Test
    void promotionsFailoversAndFailbacksKeepEveryPromise() {
        var reached = new TreeSet<String>();
        for (long seed = 0; seed < 5; seed++) {
            MirrorTrial.Outcome outcome = MirrorTrial.run(seed);
            if (outcome.cause() != null) {
                throw new AssertionError("seed " + seed + " broke " + outcome.invariant(), outcome.cause());
            }
            reached.addAll(outcome.reached().keySet());
        }

        assertTrue(reached.containsAll(List.of("a promotion", "a failover", "a failback")), reached::toString);
    }
}
