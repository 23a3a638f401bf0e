package moldau.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AmountsTest {
    @Test
    void aDurationHasTheLargestUnitOfWhichItHasTwo() {
        assertEquals(List.of("0 s", "119 s", "2 min", "119 min", "2 h", "47 h", "2 days"),
                LongStream.of(0, 119, 120, 7_199, 7_200, 172_799, 172_800)
                        .mapToObj(seconds -> Amounts.span(seconds * 1_000)).toList());
    }

    @Test
    void onlyOneIsSingular() {
        assertEquals("0 topics", Amounts.many(0, "topic"));
        assertEquals("1 topic", Amounts.many(1, "topic"));
        assertEquals("1,200 topics", Amounts.many(1_200, "topic"));
    }

    @Test
    void aShortListCountsWhatItLeavesOut() {
        assertEquals("a, b", Amounts.some(List.of("a", "b"), 2));
        assertEquals("a, b and 1 more", Amounts.some(List.of("a", "b", "c"), 2));
    }
}
