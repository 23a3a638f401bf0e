package moldau.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import moldau.tables.round.TableMode;
import org.junit.jupiter.api.Test;

class WriterSettingsTest {
    @Test
    void byDefaultATableReadsAgainBeforeCompactionMayRemoveATombstone() {
        var settings = new WriterSettings(-1, -1, WriterSettings.ROUND_BYTES, 256, "group");

        assertEquals(List.of(29_000L, 29_000L, 19_000L, 14_000L), Stream.of(-1L, 86_400_000L, 80_000L, 0L)
                .map(tombstoneMs -> settings.pauseMs(TableMode.LATEST, 1_000, tombstoneMs)).toList());
    }
}
