package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import moldau.trials.past.ClusterPast;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeedPastTest {
    @Test
    void halfOfTheSeedsBeginOld() {
        assertEquals(500, LongStream.range(0, 1000).filter(ClusterPast::isDrawn).count(), 50);
    }

    /// These seeds have gaps of more than 2^31 offsets in topics that are compacted and tiered.
    @Test
    @Tag("long")
    void anOldClusterKeepsItsPromises() {
        for (Plan plan : List.of(old(0x408, Profile.Shape.everything(0x408)),
                old(0x3eb, Profile.Shape.undeleting(0x3eb)))) {
            Report report = Simulation.run(plan);
            assertTrue(report.held(), report::toString);
            assertEquals(1, report.reached().get(SeedPast.BEGAN_OLD));
        }
    }

    private static Plan old(long seed, Profile.Shape shape) {
        return Plan.of(seed, Profile.drawn(seed, shape)).withPast(true);
    }
}
