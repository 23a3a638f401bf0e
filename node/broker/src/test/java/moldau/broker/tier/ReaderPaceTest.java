package moldau.broker.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReaderPaceTest {
    /// The blocks ahead of a reader that takes so long for each of its runs.
    private static List<Integer> blocksAhead(long... runMs) {
        var counts = new ArrayList<Integer>();
        ReaderPace pace = ReaderPace.first(0);
        for (long each : runMs) {
            pace = pace.next(pace.askedMs() + each);
            counts.add(pace.blocksAhead());
        }
        return counts;
    }

    @Test
    void aFastReaderGetsMoreWithEachRunButNothingForALookAtTheFirst() {
        assertEquals(List.of(0, 2, 4, 6, 8, 8), blocksAhead(50, 50, 50, 0, 10, 10));
    }

    @Test
    void aSlowReaderGetsWhatItReadsInTwoSeconds() {
        assertEquals(List.of(0, 2, 2, 0, 8), blocksAhead(1_000, 1_000, 1_000, 3_000, 100));
    }
}
