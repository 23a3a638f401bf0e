package moldau.trials.twins;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TwinTrialTest {
    private static final int SEEDS = 8;

    @Test
    void fastFailoverCostsNothingThatKafkasTimeoutsKeep() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals("", TwinTrial.run(seed).what(), "./moldau simulate run " + seed + " --shape twins");
        }
    }
}
