package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FillingTest {
    private static final String BEFORE = new CommitMetadata(17, Map.of("own", 5L)).write();

    @Test
    void itIsReadBesideWhatWasThereAndTakenAwayAgain() {
        Filling filling = new Filling(250, 1_000);

        String noted = filling.noted(BEFORE, 100_000);

        assertEquals(filling, Filling.read(noted, 101_000));
        assertEquals(75, filling.percent());
        assertEquals(17, CommitMetadata.read(noted).partitionTimeMs());
        assertEquals(BEFORE, Filling.without(noted));
    }

    @Test
    void whatIsOldOrNotThereSaysNothing() {
        assertNull(Filling.read(new Filling(1, 2).noted(BEFORE, 100_000), 200_000));
        assertNull(Filling.read(BEFORE, 100_000));
        assertNull(Filling.read("", 100_000));
    }
}
