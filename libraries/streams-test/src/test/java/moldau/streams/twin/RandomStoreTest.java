package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Function;
import moldau.base.sim.SeedSample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stores answer as those of Apache Kafka Streams do, and log the same bytes.
///
/// `-Dstores.from=SEED` and `-Dstores.to=SEED` choose the seeds.
@Tag("libraries")
@Tag("sampled")
class RandomStoreTest {
    /// Two of each kind; more with `-Dstores.to=...`.
    private static final long SEEDS = SeedSample.of(18);

    @Test
    void storesAnswerAlike() throws Exception {
        compare(Long.getLong("stores.from", 0), Long.getLong("stores.to", SEEDS));
    }

    @Test
    void sessionsInMemoryWithTheSameEndComeInTheSameOrder() throws Exception {
        compare(1022, 1023);
    }

    private static void compare(long firstSeed, long endSeed) throws Exception {
        Function<Long, List<String>> apaches = new RandomStore();
        Function<Long, List<String>> ours = Twin.of(RandomStore.class, Versions.class);
        for (long seed = firstSeed; seed < endSeed; seed++) {
            List<String> expected = apaches.apply(seed);
            List<String> actual = ours.apply(seed);
            int same = 0;
            while (same < Math.min(expected.size(), actual.size())
                    && expected.get(same).equals(actual.get(same))) {
                same++;
            }
            assertEquals(expected.subList(same, expected.size()).stream().limit(3).toList(),
                    actual.subList(same, actual.size()).stream().limit(3).toList(),
                    expected.getFirst() + ", seed " + seed + ", after "
                            + expected.subList(Math.max(0, same - 3), same));
        }
    }
}
