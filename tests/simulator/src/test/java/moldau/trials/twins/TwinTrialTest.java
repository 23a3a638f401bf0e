package moldau.trials.twins;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TwinTrialTest {
    private static final int SEEDS = 8;

    @Test
    void oneLostRecordExcusesOnlyOne() {
        assertEquals(Map.of("lost", 6, "failed", 1),
                TwinTrial.excess(Map.of("lost", 7, "repeated", 2, "failed", 1), Map.of("lost", 1, "repeated", 3)));
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void fastFailoverCostsNothingThatKafkasTimeoutsKeep() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals("", TwinTrial.run(seed).what(), "./moldau simulate run " + seed + " --shape twins");
        }
    }
}
