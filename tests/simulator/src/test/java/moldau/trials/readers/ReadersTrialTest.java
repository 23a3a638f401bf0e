package moldau.trials.readers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.stream.LongStream;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ReadersTrialTest {
    private static final int SEEDS = 6;
    private static final int SEARCHED_SEEDS = 40;

    @BeforeAll
    static void silence() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    @Test
    void groupsAndQueuesMissNothingWithDefaultSettings() {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertEquals("", ReadersTrial.run(seed).what(), "./moldau simulate run " + seed + " --shape readers");
        }
    }

    /// A member asks for its offset between the purge of its topic and the creation of the next one.
    @Test
    void aGroupThatRebalancesWhileItsTopicIsGoneMissesNothing() {
        assertEquals("", ReadersTrial.run(0x520000001cL).what());
    }

    /// Each of these settings brings one of Apache Kafka's behaviors back, or keeps everything. A group whose offsets
    /// have expired skips records, and retention does not wait for it either.
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"moldau.group.initial.offsets.enable,false,I130", "offsets.retention.minutes,10080,I13[01]",
        "log.retention.hours,168,I131", "log.retention.hours,-1,I132"})
    void withoutOneOfTheDefaultsASeedFails(String key, String value, String invariant) {
        String broken = LongStream.range(0, SEARCHED_SEEDS)
                .mapToObj(seed -> ReadersTrial.run(seed, Map.of(key, value)).invariant())
                .filter(each -> !each.isEmpty()).findFirst().orElse("none");

        assertTrue(broken.matches(invariant), broken);
    }
}
