package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.base.sim.KeptAnswers;
import moldau.base.sim.SeedSample;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Random programs on random records give the same results, in the same order and at the same time,
/// as with Apache Kafka Streams, and leave the same rows in their stores.
///
/// `-Dstreams.seeds=10000` tries more of them, `-Dstreams.from=77` begins elsewhere.
@Tag("libraries")
@Tag("sampled")
class RandomRunTest {
    private static final int SEEDS = Integer.getInteger("streams.seeds", SeedSample.of(200));
    private static final int FROM = Integer.getInteger("streams.from", 0);
    private static final KeptAnswers KEPT = new KeptAnswers("kafka-streams-" + AppInfoParser.getVersion());

    /// Seeds that once gave something else.
    private static final long[] REMEMBERED = {};

    private final Function<Long, List<String>> apache = new RandomRun();
    private final Function<Long, List<String>> moldau;

    RandomRunTest() throws Exception {
        moldau = Twin.of(RandomRun.class, RandomTopology.class, Remembering.class, Versions.class);
    }

    @TestFactory
    Stream<DynamicTest> whatOnceDifferedStaysEqual() {
        return LongStream.of(REMEMBERED).mapToObj(seed ->
                DynamicTest.dynamicTest("seed " + seed, () -> compare(seed)));
    }

    @Test
    void randomProgramsGiveTheSameResults() {
        List<Long> differing = new ArrayList<>();
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            List<String> ours = moldau.apply(seed);
            if (KEPT.of("run-" + seed).filter(ours::equals).isPresent()) continue;
            List<String> theirs = apache.apply(seed);
            KEPT.keep("run-" + seed, theirs);
            if (!theirs.equals(ours)) differing.add(seed);
        }
        if (differing.isEmpty()) return;
        System.out.println("differing seeds: " + differing);
        compare(differing.getFirst());
    }

    private void compare(long seed) {
        assertEquals(String.join("\n", apache.apply(seed)),
                String.join("\n", moldau.apply(seed)), "seed " + seed);
    }
}
