package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import moldau.wire.Uuid;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

final class KeptTopicIndexTest {
    @Test
    void itFollowsAnyChangesToWhatAFullReadFinds() {
        var random = new Random(1);
        var fold = new ClusterFold(ClusterImage.EMPTY);
        var index = new KeptTopicIndex();
        for (int step = 0; step < 300; step++) {
            for (int changes = random.nextInt(5); changes > 0; changes--) {
                var topic = new KeptTopic(new Uuid(1, random.nextInt(100)), "t" + random.nextInt(5), random.nextInt(50),
                        0, random.nextInt(4000), 0, 0);
                fold.apply(new ConfigRecord(ConfigResource.BROKER, KeptTopics.RESOURCE.name(), "topic/" + topic.id(),
                        random.nextInt(3) == 0 ? null : topic.encode()));
            }
            List<KeptTopic> all = KeptTopics.all(fold.image());

            assertEquals(all, index.at(fold.image()).all());
            assertEquals(all.stream().filter(each -> each.name().equals("t0")).toList(), index.named("t0"));
            assertEquals(KeptTopics.surplus(all), index.surplus());
        }
    }

    private record CountedKey(int value, int[] comparisons) implements Comparable<CountedKey> {
        @Override
        public int compareTo(CountedKey other) {
            comparisons[0]++;
            return Integer.compare(value, other.value);
        }
    }

    @Test
    void oneChangeAmongThousandsIsFoundWithFewComparisons() {
        int[] comparisons = {0};
        Sorted<CountedKey, String> before = Sorted.empty();
        for (int i = 0; i < 10_000; i++) before = before.with(new CountedKey(i, comparisons), "");
        var changed = new CountedKey(4_321, comparisons);
        Sorted<CountedKey, String> after = before.without(changed);
        comparisons[0] = 0;

        assertEquals(List.of(changed), after.differences(before));
        assertTrue(comparisons[0] < 200, comparisons[0] + " comparisons");
    }
}
