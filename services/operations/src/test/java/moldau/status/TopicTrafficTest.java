package moldau.status;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicTrafficTest {
    @Test
    void nothingIsKnownBeforeTheSecondLook() {
        assertEquals(-1, TopicTraffic.NONE.rate("a"));
        assertArrayEquals(new float[] {-1, -1}, last(TopicTraffic.NONE, 2));
    }

    @Test
    void aQuietTopicIsZeroOnceItWasMeasured() {
        TopicTraffic traffic = TopicTraffic.NONE.next(Map.of(), 2_000, 1);

        assertEquals(0, traffic.rate("a"));
        assertArrayEquals(new float[] {-1, 0}, last(traffic, 2));
    }

    @Test
    void aLongPauseIsAGapAndWhatWasBeforeStaysAtItsTime() {
        TopicTraffic traffic = TopicTraffic.NONE.next(Map.of("a", 20L), 2_000, 1)
                .next(Map.of("a", 800L), 8_000, 4).next(Map.of("a", 60L), 2_000, 1);

        assertArrayEquals(new float[] {-1, 10, -1, -1, -1, -1, 30}, last(traffic, 7));
        assertEquals(30, traffic.rate("a"));
    }

    private static float[] last(TopicTraffic traffic, int count) {
        return Arrays.copyOfRange(traffic.trend(List.of("a")), TimeAxis.COUNT - count, TimeAxis.COUNT);
    }
}
