package moldau.broker.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.broker.config.NodeSettings;
import org.junit.jupiter.api.Test;

final class ScrubberPaceTest {
    private static final long WEEK_SECONDS = 7 * 24 * 3_600;
    private static final long TERABYTE = 1L << 40;

    private static long rate(Map<String, String> settings, long logBytes) {
        if (!(NodeSettings.development(settings) instanceof NodeSettings.Read.Good(NodeSettings node))) {
            throw new AssertionError(settings);
        }
        return Scrubber.Pace.of(node.settings(), 1).bytesPerSecondFor(logBytes);
    }

    @Test
    void theDefaultRateRisesUntilAWeekCoversAllLogs() {
        assertEquals(4 << 20, rate(Map.of(), TERABYTE));
        assertTrue(rate(Map.of(), 20 * TERABYTE) * WEEK_SECONDS > 20 * TERABYTE);
    }

    @Test
    void neitherAChosenRateNorAShortIntervalRaisesIt() {
        assertEquals(1000, rate(Map.of("moldau.scrub.bytes.per.second", "1000"), 20 * TERABYTE));
        assertEquals(4 << 20, rate(Map.of("moldau.scrub.interval.ms", "1000"), TERABYTE));
    }
}
