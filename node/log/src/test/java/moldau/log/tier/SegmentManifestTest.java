package moldau.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import moldau.base.fault.Malformed;
import moldau.log.tier.SegmentManifest.Index;
import moldau.log.tier.SegmentManifest.Place;
import moldau.wire.Uuid;
import moldau.wire.record.RemoteLogSegmentMetadataRecord.LeaderEpoch;
import org.junit.jupiter.api.Test;

final class SegmentManifestTest {
    /// No double has this value.
    private static final long START = (1L << 53) + 1;
    private static final RemoteSegment SEGMENT = new RemoteSegment(new TieredId("t", new Uuid(1, 2), 0), new Uuid(3, 4),
            START, START + 3, 100, Long.MAX_VALUE - 1, 5, 1, List.of(new LeaderEpoch(7, START)), false,
            SegmentNotes.NONE, RemoteSegment.State.COPYING);

    private static String text() {
        var indexes = new EnumMap<Index, Place>(Index.class);
        for (Index each : Index.values()) if (each != Index.ABORTS) indexes.put(each, new Place(0, 0));
        var manifest = new SegmentManifest(1024, 100, new int[] {100}, indexes, false, null, SEGMENT);
        return StandardCharsets.UTF_8.decode(manifest.bytes()).toString();
    }

    private static SegmentManifest read(String text) {
        return SegmentManifest.of(StandardCharsets.UTF_8.encode(text));
    }

    @Test
    void offsetsAndTimestampsAreReadExactly() {
        assertEquals(SEGMENT, read(text()).segment());
    }

    @Test
    void fieldsOfANewerPlugInArePassedOver() {
        assertEquals(SEGMENT, read("{\"more\":[1.5,{\"version\":2}],\"ratio\":0.5," + text().substring(1)).segment());
    }

    @Test
    void corruptTextIsRefused() {
        String text = text();
        for (int length = 0; length < text.length(); length++) {
            String cut = text.substring(0, length);
            assertThrows(Malformed.class, () -> read(cut), cut);
        }
        for (String bad : List.of(text + "{}", "[]", text.replace("" + START, "1.5"), "{\"a\":".repeat(100_000),
                text.replace("" + START, "9".repeat(30)), text.replace("1024", "0"), text.replace("1024", "-1"))) {
            assertThrows(Malformed.class, () -> read(bad));
        }
    }
}
