package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import moldau.log.ClosedSegment;
import moldau.log.LogSettings;
import moldau.log.RetentionAge;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.record.RemoteRecord;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.HexFormat;

import org.junit.jupiter.api.Test;

import moldau.log.tier.RemoteSegment.State;

/// What the catalog's records come to, and what a replica makes of it.
final class TierMapTest {
    private static final TieredId ID = new TieredId("orders", new Uuid(1, 2), 0);

    private final TierCatalog catalog = new TierCatalog();
    private long ids;

    private static NavigableMap<Long, Integer> history(long... startsAndEpochs) {
        var all = new TreeMap<Long, Integer>();
        for (int i = 0; i < startsAndEpochs.length; i += 2) all.put(startsAndEpochs[i], (int) startsAndEpochs[i + 1]);
        return all;
    }

    /// Of ten bytes a record, the newest of which has the time of its end.
    private RemoteSegment begun(long start, long end, NavigableMap<Long, Integer> history) {
        var outline = new ClosedSegment.Outline(start, end, (int) (end - start) * 10, end, history, false);
        var segment = RemoteSegment.begin(ID, new Uuid(9, ++ids), outline, SegmentNotes.NONE, 1, 0);
        catalog.apply(segment.started());
        return segment;
    }

    private RemoteSegment copied(long start, long end, NavigableMap<Long, Integer> history) {
        RemoteSegment segment = begun(start, end, history);
        catalog.apply(segment.becomes(State.COPIED, 1, 0));
        return catalog.segment(ID, segment.id());
    }

    @Test
    void aMapThatIsUpdatedIsTheOneThatWouldBeBuiltAnew() {
        var chance = new java.util.Random(1);
        NavigableMap<Long, Integer> ours = history(0, 0, 700, 2);
        TierMap updated = map(ours);
        for (int step = 0; step < 600; step++) {
            long start = chance.nextInt(5) > 0 ? updated.end() : chance.nextLong(updated.end() + 20);
            long end = start + 1 + chance.nextInt(15);
            switch (chance.nextInt(10)) {
                case 0 -> begun(start, end, ours);
                case 1 -> copied(start, end, history(0, 0, 300, 1));
                case 2 -> catalog.segments(ID).stream().findFirst()
                        .ifPresent(oldest -> catalog.apply(oldest.becomes(State.DELETED, 1, 0)));
                case 3 -> catalog.segments(ID).stream().skip(chance.nextInt(20)).findFirst()
                        .ifPresent(any -> catalog.apply(any.becomes(State.DELETED, 1, 0)));
                case 4 -> updated.superseded().stream().findFirst()
                        .ifPresent(needless -> catalog.apply(needless.becomes(State.DELETED, 1, 0)));
                default -> copied(start, end, ours);
            }
            if (chance.nextInt(3) == 0) continue;
            updated = updated.updated(catalog.segments(ID), ours);
            assertEquals(map(ours).from(0), updated.from(0));
            assertEquals(map(ours).superseded(), updated.superseded());
        }
    }

    private TierMap map(NavigableMap<Long, Integer> history) {
        return new TierMap(catalog.segments(ID), history);
    }

    @Test
    void whatAnUncleanElectionTookBackIsNotServed() {
        RemoteSegment old = copied(0, 100, history(0, 0));
        copied(100, 200, history(0, 0));
        var now = history(0, 0, 60, 1);
        assertEquals(60, map(now).reach(0));
        assertNull(map(now).at(150));

        RemoteSegment next = copied(50, 120, now);
        assertEquals(List.of(new TierMap.Piece(0, 50, old), new TierMap.Piece(50, 120, next)),
                List.copyOf(map(now).from(0)));
        // The deposed leader's copy ends late, and changes nothing.
        copied(60, 130, history(0, 0));
        assertEquals(next, map(now).at(70).segment());
        assertEquals(List.of(), TierExpiry.needless(catalog.segments(ID), map(now), 0, Set.of()));
    }

    @Test
    void anUnfinishedCopyServesNothingAndIsGivenUpUnlessItWasFinishedFirst() {
        RemoteSegment one = begun(0, 100, history(0, 0));
        assertEquals(0, map(history(0, 0)).reach(0));
        assertEquals(List.of(), TierExpiry.needless(catalog.segments(ID), map(history()), 0, Set.of(one.id())));
        assertEquals(List.of(one), TierExpiry.needless(catalog.segments(ID), map(history()), 0, Set.of()));

        catalog.apply(one.becomes(State.COPIED, 1, 0));
        catalog.apply(one.becomes(State.DELETING, 2, 0));
        assertEquals(State.COPIED, catalog.segment(ID, one.id()).state());

        RemoteSegment two = begun(100, 200, history(0, 0));
        catalog.apply(two.becomes(State.DELETING, 2, 0));
        catalog.apply(two.becomes(State.COPIED, 1, 0));
        assertEquals(100, map(history(0, 0)).reach(0));
    }

    @Test
    void retentionCountsOverlapsOnceAndKeepsAtLeastWhatIsAskedFor() {
        copied(0, 100, history(0, 0));
        copied(50, 200, history(0, 0));
        copied(200, 300, history(0, 0));
        TierMap map = map(history(0, 0));
        assertEquals(0, TierExpiry.start(map, 0, LogSettings.DEFAULT.withRetention(-1, 2601), 100, 1000));
        assertEquals(50, TierExpiry.start(map, 0, LogSettings.DEFAULT.withRetention(-1, 2600), 100, 1000));
        assertEquals(200, TierExpiry.start(map, 0, LogSettings.DEFAULT.withRetention(750, -1), 100, 1000));
        assertEquals(0, TierExpiry.start(map, 0, LogSettings.DEFAULT.withRetention(1, 1).withCleanup(false, true), 0,
                999));
    }

    @Test
    void aRetentionThatNobodyHasSetCountsFromTheCopy() {
        var outline = new ClosedSegment.Outline(0, 100, 1_000, 100, history(0, 0), false);
        var segment = RemoteSegment.begin(ID, new Uuid(9, 1), outline, SegmentNotes.NONE, 1, 5_000);
        catalog.apply(segment.started());
        catalog.apply(segment.becomes(State.COPIED, 1, 5_000));
        TierMap map = map(history(0, 0));
        LogSettings set = LogSettings.DEFAULT.withRetention(1_000, -1);
        LogSettings unset = set.withRetentionAge(new RetentionAge(true, Long.MIN_VALUE));

        assertEquals(100, TierExpiry.start(map, 0, set, 0, 6_000));
        assertEquals(0, TierExpiry.start(map, 0, unset, 0, 6_000));
        assertEquals(100, TierExpiry.start(map, 0, unset, 0, 6_001));
        assertEquals(0, TierExpiry.start(map, 0, set.withRetentionAge(new RetentionAge(false, 5_000)), 0, 6_000));
    }

    /// The bytes are those that a broker of Apache Kafka 4.4.0 wrote.
    @Test
    void aRecordOfApacheKafkaIsWrittenAgainAsItWas() {
        String record = "010000" + "0474733103f5438719f64643923d110cf3733d460000000000"
                + "ead35de0a03f4e149df1aa8e2bb155e000" + "00000000000000000000000000000002" + "00000001"
                + "000001a29ad185eb000001a29ad18e28" + "0200000000000000000000000000" + "0009281e0000" + "01000101";
        catalog.apply(RemoteRecord.readFramed(new WireReader(ByteBuffer.wrap(HexFormat.of().parseHex(record)))));
        RemoteSegment segment = catalog.segments(catalog.partitions().iterator().next()).iterator().next();
        var out = new WireWriter();
        segment.started().writeFramed(out, 0);
        assertEquals(record, HexFormat.of().formatHex(out.toBytes()));
        assertEquals("ts1-A_VDhxn2RkOSPREM83M9Rg/0/00000000000000000000-6tNd4KA_ThSd8aqOK7FV4A", segment.path());
    }
}
