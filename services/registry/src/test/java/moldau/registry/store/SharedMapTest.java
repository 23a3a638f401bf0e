package moldau.registry.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SharedMapTest {
    @Test
    void itAgreesWithATreeMapAndLeavesEarlierMapsAsTheyWere() {
        var random = new Random(1);
        var expected = new TreeMap<Integer, Integer>();
        var map = new SharedMap<Integer, Integer>();
        for (int step = 0; step < 3_000; step++) {
            SharedMap<Integer, Integer> earlier = map;
            List<Integer> earlierValues = List.copyOf(expected.values());
            int key = random.nextInt(100);
            Integer value = random.nextInt(3) == 0 ? null : step;

            map = map.with(key, value);
            expected.compute(key, (_, _) -> value);

            int first = random.nextInt(100);
            assertEquals(value, map.get(key));
            assertEquals(List.copyOf(expected.keySet()), map.keys().toList());
            assertEquals(List.copyOf(expected.reversed().values()), map.valuesDescending().toList());
            assertEquals(List.copyOf(expected.subMap(first, first + 9).values()),
                    map.valuesFrom(first, each -> each < first + 9).toList());
            assertEquals(earlierValues, earlier.values().toList());
        }
    }

    @Test
    void keysThatComeInOrderDoNotMakeItDeeperThanTheStack() {
        var map = new SharedMap<Integer, Integer>();
        for (int i = 1; i <= 50_000; i++) map = map.with(i, i).with(-i, i);

        assertEquals(100_000, map.keys().count());
    }
}
