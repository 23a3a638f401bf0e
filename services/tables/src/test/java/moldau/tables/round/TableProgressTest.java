package moldau.tables.round;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.tables.round.TableProgress.Next;
import org.junit.jupiter.api.Test;

class TableProgressTest {
    private static final TopicState TOPIC =
            new TopicState("t", "id", new TreeMap<>(Map.of(0, new TopicState.Range(7, 10, 12, 10))), 100, 5_000);

    private static TableProgress at(long offset, TableStop stop) {
        return new TableProgress("id", new TreeMap<>(Map.of(0, new Next(offset, 3, new Witness(4, 900, -5)))),
                5, 0, 1_000, stop, List.of());
    }

    @Test
    void recordsBehindAnOpenTransactionAreLagThatCannotBeRead() {
        assertEquals(List.of(2L, 0L), List.of(at(10, null).lag(TOPIC), at(10, null).readable(TOPIC)));
    }

    @Test
    void resumingAcceptsOneCauseAndNoOther() {
        var key = new TableStop(TableStop.Cause.SOURCE_KEY, "another key");
        var tombstones = new TableStop(TableStop.Cause.MISSED_TOMBSTONES, "too late");

        TableProgress withKey = at(5, key).resumed(TOPIC, key, null);
        TableProgress withGap = at(5, key).resumed(TOPIC, new TableStop(TableStop.Cause.GAP, "a gap"), null);
        TableProgress withTombstones = at(5, tombstones).resumed(TOPIC, tombstones, null);

        assertEquals(List.of("5 1000 true", "7 1000 false", "5 5000 true"),
                Stream.of(withKey, withGap, withTombstones).map(each -> each.next(0, TOPIC).offset() + " "
                        + each.completeMs() + " " + (each.stop() == null)).toList());
    }

    @Test
    void itsPropertiesGiveItBack() {
        assertEquals(at(5, null), TableProgress.of(at(5, null).properties()));
    }

    @Test
    void aTableOfTheFirstFormatThatASchemaHasStoppedGoesOn() {
        var properties = new HashMap<>(at(5, null).properties());
        properties.putAll(Map.of("moldau.format", "1", "moldau.offsets", "0=5@3",
                "moldau.stop", "SCHEMA another type"));

        assertNull(TableProgress.of(properties).stop());
    }
}
