package moldau.records.key;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.records.key.KeyEvidence.Place;
import moldau.records.key.KeyEvidence.Sight;
import org.junit.jupiter.api.Test;

class KeyPartitioningTest {
    private static final int PARTITIONS = 12;

    @Test
    void aKeyOfASmallTopicKeepsItsPartitionOrIsRefusedWhereverItIs() {
        var random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            int count = random.nextInt(2, 7);
            boolean isCompacted = random.nextBoolean();
            List<Place> places = places(random.nextInt(1, 10), (_, _) -> random.nextInt(count));

            KeyPartitioning decision = KeyPartitioning.decide(new KeyEvidence(Sight.ALL, count, places),
                    () -> isCompacted);

            if (isCompacted && decision.refusal() != null) continue;
            for (Place each : places) assertEquals(each.partition(), decision.partition(each.key(), count));
        }
    }

    @Test
    void aHashThatExplainsTheKeysIsNeverRefused() {
        for (KeyPartitioner hash : KeyPartitioner.values()) {
            for (int keys = 1; keys < 60; keys++) {
                List<Place> places = places(keys, (key, _) -> hash.partition(key, PARTITIONS));

                KeyPartitioning decision = decide(Sight.NEWEST, places, true);

                for (Place each : places) assertEquals(each.partition(), decision.partition(each.key(), PARTITIONS));
                if (keys > 3) assertEquals(hash, decision.partitioner());
            }
        }
    }

    @Test
    void hiddenKeysAreRefusedOnlyInACompactedTopic() {
        for (Sight sight : List.of(Sight.GONE, Sight.CLOSED)) {
            assertNull(decide(sight, List.of(), false).refusal());
            assertNotNull(decide(sight, List.of(), true).refusal());
        }
        assertNull(decide(Sight.NONE, List.of(), true).refusal());
    }

    @Test
    void aTopicThatHasGainedPartitionsKeepsItsHash() {
        List<Place> places = places(48, (key, _) -> KeyPartitioner.LIBRDKAFKA.partition(key, 5));

        assertEquals(KeyPartitioner.LIBRDKAFKA, decide(Sight.NEWEST, places, false).partitioner());
        assertNull(decide(Sight.NEWEST, places, false).refusal());
        assertNotNull(decide(Sight.NEWEST, places, true).refusal());
    }

    @Test
    void aLargeTopicWithoutCompactionIsRefusedOnlyIfAnUnknownRuleKeepsItsKeysTogether() {
        List<Place> custom = places(48, (_, i) -> i % PARTITIONS);
        List<Place> scattered = Stream.concat(custom.stream(), places(1, (_, _) -> 1).stream()).toList();
        List<Place> mixed = places(48, (key, i) -> KeyPartitioner.values()[i % 2].partition(key, PARTITIONS));

        assertNotNull(decide(Sight.NEWEST, custom, false).refusal());
        assertNull(decide(Sight.ALL, custom, false).refusal());
        assertNull(decide(Sight.NEWEST, scattered, false).refusal());
        assertNull(decide(Sight.NEWEST, mixed, false).refusal());
    }

    private static KeyPartitioning decide(Sight sight, List<Place> places, boolean isCompacted) {
        return KeyPartitioning.decide(new KeyEvidence(sight, PARTITIONS, places), () -> isCompacted);
    }

    private static List<Place> places(int count, BiFunction<byte[], Integer, Integer> partition) {
        return IntStream.range(0, count).mapToObj(i -> {
            byte[] key = ("key-" + i).getBytes(UTF_8);
            return new Place(key, partition.apply(key, i));
        }).toList();
    }
}
