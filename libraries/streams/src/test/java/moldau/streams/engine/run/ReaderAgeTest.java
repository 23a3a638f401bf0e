package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReaderAgeTest {

    @Test
    void aStoreOfAnIdleChangelogStaysCurrent() {
        var age = new ReaderAge(10, 0, false);
        age.sampled(10, 900_000);
        assertEquals(1_000, age.read(13, 2, 901_000));
    }

    @Test
    void aStoreThatFallsBehindAgesThoughItKeepsReading() {
        var age = new ReaderAge(0, 0, false);
        for (int second = 1; second <= 1_000; second++) {
            age.sampled(2 * second, second * 1_000L);
            assertEquals(0, age.read(second, 1, second * 1_000L), "nothing is missing without a gap");
        }
        assertEquals(520_000, age.read(1_002, 1, 1_000_000), 20_000);
    }

    @Test
    void aFirstRestorationAgesFromItsFirstRecordUntilItHasCaughtUp() {
        var age = new ReaderAge(0, 0, true);
        age.sampled(1_000, 0);
        assertEquals(0, age.read(10, 1, 50_000));
        assertEquals(1_000, age.read(20, 1, 51_000));
        age.sampled(1_000, 98_000);
        assertEquals(49_000, age.read(1_000, 1, 99_000));
        assertEquals(2_000, age.read(1_010, 1, 100_000));
    }
}
