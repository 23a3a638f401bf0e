package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RestoreStatusTest {
    private static final String BEFORE = new CommitMetadata(17, Map.of("own", 5L)).write();

    @Test
    void itIsReadBesideWhatWasThereAndTakenAwayAgain() {
        RestoreStatus filling = new RestoreStatus(250, 1_000);

        String noted = filling.noted(BEFORE, 100_000);

        assertEquals(filling, RestoreStatus.read(noted, 101_000));
        assertEquals(75, filling.percent());
        assertEquals(17, CommitMetadata.read(noted).partitionTimeMs());
        assertEquals(BEFORE, RestoreStatus.without(noted));
    }

    @Test
    void whatIsOldOrNotThereSaysNothing() {
        assertNull(RestoreStatus.read(new RestoreStatus(1, 2).noted(BEFORE, 100_000), 200_000));
        assertNull(RestoreStatus.read(BEFORE, 100_000));
        assertNull(RestoreStatus.read("", 100_000));
    }
}
