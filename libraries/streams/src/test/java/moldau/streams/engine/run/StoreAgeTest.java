package moldau.streams.engine.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import moldau.client.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreAgeTest {
    private static final TopicPartition ONE = new TopicPartition("one", 0);
    private static final TopicPartition TWO = new TopicPartition("two", 0);

    @TempDir
    Path task;

    /// The age that the next process finds, in a directory whose files have just been written.
    private long foundAt(long nowMs) {
        return new StoreAge(task, 0, nowMs).uncheckedMs(nowMs);
    }

    @Test
    void aPauseCountsFromItsBeginningAlsoForTheNextProcess() {
        StoreAge age = new StoreAge(task, 500, 1_000);
        age.checked(Map.of());
        assertFalse(StoreAge.isBehind(task));
        assertEquals(0, age.uncheckedMs(2_000));
        age.paused(2_000);
        age.paused(3_000);
        assertFalse(age.isChecked());
        assertTrue(StoreAge.isBehind(task));
        assertEquals(7_000, age.uncheckedMs(9_000));
        assertEquals(7_000, foundAt(9_000));
    }

    @Test
    void storesKeepTheirAgeUntilAllHaveCaughtUp() {
        StoreAge age = new StoreAge(task, 500, 1_000);
        assertEquals(1_500, foundAt(2_000));
        age.checked(Map.of(ONE, 10L, TWO, 20L));
        age.read(ONE, 10);
        age.read(TWO, 19);
        age.paused(3_000);
        assertEquals(3_500, age.uncheckedMs(4_000));
        assertEquals(3_500, foundAt(4_000));
        age.checked(Map.of(TWO, 30L));
        age.read(TWO, 20);
        assertTrue(StoreAge.isBehind(task));
        age.read(TWO, 30);
        assertFalse(StoreAge.isBehind(task));
        assertEquals(0, foundAt(5_000));
    }

    @Test
    void storesInMemoryAgeWithoutADirectory() {
        Path missing = task.resolve("0_0");
        StoreAge age = new StoreAge(missing, 0, 1_000);
        age.caughtUp();
        age.paused(2_000);
        assertEquals(1_000, age.uncheckedMs(3_000));
        assertFalse(Files.exists(missing));
    }
}
