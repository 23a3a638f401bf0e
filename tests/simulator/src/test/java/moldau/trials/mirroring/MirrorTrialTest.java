package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertNull;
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

    /// The old primary is away from the mirror's start until the failover, and has had thousands of elections.
    @Test
    void aFailbackCopiesAnOldTopicAgainThatWasNeverMirrored() {
        MirrorTrial.Outcome outcome = MirrorTrial.runWithPast(0xa150013e9L);

        assertNull(outcome.cause());
        assertTrue(outcome.reached().keySet().containsAll(
                List.of("a failback refused an old topic that was never copied", "a failback")), outcome::toString);
    }
}
