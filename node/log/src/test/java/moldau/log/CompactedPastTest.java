package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.SMALL;
import static moldau.log.Written.append;
import static moldau.log.Written.batch;
import static moldau.log.Written.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.CrashPoints;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// A log that was compacted once is opened by what happened to it, not by the policy its topic has
/// now.
final class CompactedPastTest {
    private static final LogSettings COMPACTED = SMALL.withCleanup(false, true)
        .withCompaction(new LogSettings.Compaction(0.01, 0, Long.MAX_VALUE, 1000));

    private final SimDisk disk = Written.disk();

    private static void put(Log log, String key, String value) {
        BatchBuilder builder = new BatchBuilder();
        builder.append(1000, key.getBytes(StandardCharsets.UTF_8),
            value.getBytes(StandardCharsets.UTF_8));
        append(log, builder.build(Head.DEFAULT));
        log.highWatermark(log.endOffset());
    }

    /// The last record of the first segment is written again in the next one.
    private Log compacted() {
        Log log = Written.create(disk, COMPACTED);
        for (String each : List.of("a", "b", "x")) put(log, each, each.repeat(150));
        log.roll(NOW);
        for (String each : List.of("c", "x", "d")) put(log, each, each.repeat(150));
        log.roll(NOW);
        put(log, "e", "e");
        Cleaning cleaning = log.cleaning(new Cleaning.Limits(1000, 1 << 20), NOW);
        cleaning.run();
        log.cleaned(cleaning).run();
        return log;
    }

    @Test
    void whatCompactionLeftIsThereAfterAKillThoughThePolicyIsAnother() {
        Log log = compacted();
        List<String> before = Written.values(log);
        assertEquals(6, before.size());

        Log again = Written.reopened(disk, SMALL, OpeningHints.unclean(NOW));

        assertEquals(before, Written.values(again));
        assertEquals(7, again.endOffset());
        assertEquals(0, again.recovered().droppedSegments());
    }

    @Test
    void whatStandsForRemovedBatchesIsNotTheNewestRecord() {
        Log log = Written.create(disk, COMPACTED);
        for (int i = 0; i < 4; i++) {
            BatchBuilder builder = new BatchBuilder();
            builder.append(9000 - i, new byte[] {(byte) (i % 2)}, new byte[300]);
            append(log, builder.build(Head.DEFAULT));
            log.highWatermark(log.endOffset());
            if (i % 2 == 1) log.roll(NOW);
        }
        Cleaning cleaning = log.cleaning(new Cleaning.Limits(1000, 1 << 20), NOW);
        cleaning.run();
        log.cleaned(cleaning).run();

        assertEquals(2, log.searchMaxTimestamp(4).run().offset());
    }

    @Test
    void aFollowerOfSuchALogHasItAfterAKillToo() {
        Log log = compacted();
        SimDisk other = Written.disk();
        Log follower = Written.create(other, SMALL);
        while (follower.endOffset() < log.endOffset()) {
            ByteBuffer piece = bytes(log.read(follower.endOffset(), 1, true, log.endOffset()));
            follower.appendAsFollower(piece, 9, NOW);
            follower.write();
        }
        assertTrue(follower.segmentCount() > 1);

        Log again = Written.reopened(other, SMALL, OpeningHints.unclean(NOW));

        assertEquals(Written.values(log), Written.values(again));
    }

    @Test
    void aPowerFailureAroundARollLeavesNoGapWhateverThePolicyIsThen() {
        List<String> values = List.of("a", "b", "c", "d");
        Log log = Written.create(disk, SMALL);
        append(log, "a");
        Written.flush(log);
        CrashPoints points = CrashPoints.on(disk);
        append(log, "b");
        append(log, "c");
        log.roll(NOW);
        append(log, "d");
        Written.flush(log);

        points.forEach((image, _) -> {
            Log again = Written.reopened(image, COMPACTED, OpeningHints.unclean(NOW));
            assertEquals(values.subList(0, (int) again.endOffset()), Written.values(again));
        });
    }

    @Test
    void aRollMarkerOutlivesAKillAndGoesWithTheNextFlush() {
        Log log = Written.create(disk, COMPACTED);
        put(log, "a", "a");
        log.roll(NOW);
        Path marker = log.directory().child("00000000000000000001.rolled");

        Log again = Written.reopened(disk, COMPACTED, OpeningHints.unclean(NOW));
        assertTrue(disk.exists(marker));
        Written.flush(again);

        assertFalse(disk.exists(marker));
    }

    /// Apache Kafka's cleaner removes the last batches of a segment, and notes how far it came.
    @Test
    void aGapBetweenSegmentsIsOneOfCompactionWhereItIsNotedAndElseALoss() {
        Log log = Written.create(disk, SMALL);
        append(log, "a");
        append(log, "b");
        log.roll(NOW);
        append(log, "c");
        Written.flush(log);
        Disk.File first = disk.open(
            log.directory().child("00000000000000000000.log"), Disk.Mode.WRITE);
        first.truncate(batch("a").remaining());
        assertEquals(List.of("a"), Written.values(Written.reopened(disk.copy(), COMPACTED, OpeningHints.unclean(NOW))));
        // Apache Kafka deletes the seals before its compaction can leave such a gap.
        for (Path each : disk.list(log.directory())) if (each.name().endsWith(".deleted")) disk.delete(each);
        SimDisk copy = disk.copy();
        Log withoutCheckpoints = Written.reopened(disk.copy(), COMPACTED, OpeningHints.unclean(NOW));

        Log compacted = Written.reopened(disk, SMALL, new OpeningHints(false, 0, 0, 0, 2, NOW));
        Log torn = Written.reopened(copy, SMALL, OpeningHints.unclean(NOW));

        assertEquals(List.of("a", "c"), Written.values(compacted));
        assertEquals(List.of("a", "c"), Written.values(withoutCheckpoints));
        assertEquals(List.of("a"), Written.values(torn));
    }
}
