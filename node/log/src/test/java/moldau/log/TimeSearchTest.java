package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.SMALL;
import static moldau.log.Written.append;
import static moldau.log.Written.batchAt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.base.fault.DiskFault;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// Searches by time where the largest timestamp of a segment is not that of a record which clients can read.
final class TimeSearchTest {
    private final Log log = Written.create(Written.disk(), SMALL);

    @Test
    void aSearchPassesOverASegmentThatRetentionTookButNotOverOneDeletedByHand() {
        for (int i = 0; i < 3; i++) {
            append(log, batchAt(NOW + i, Head.DEFAULT, "event"));
            log.roll(NOW);
        }
        log.highWatermark(3);
        TimeSearch overtaken = log.searchTime(NOW, 3);
        log.raiseStart(1);
        log.removeOld(NOW).run();
        assertEquals(1, overtaken.run().offset());
        overtaken.finish();
        assertFalse(log.losses().needsReopening());

        log.bench().disk.delete(log.segments.first().log.path);
        TimeSearch search = log.searchTime(NOW, 3);
        assertThrows(DiskFault.class, search::run);
        search.finish();
        assertTrue(log.losses().needsReopening());
    }

    @Test
    void aMarkerIsFoundLikeARecord() {
        append(log, Written.transactional(2, 0, 0, "a"));
        log.appendAsLeader(Written.marker(true, 2, 0), 0, Origin.COORDINATOR, NOW);
        log.write();

        assertEquals(new Found(1, NOW, 0), log.searchMaxTimestamp(2).run());
        assertEquals(new Found(1, NOW, 0), log.searchTime(1_001, 2).run());
        assertEquals(new Found(0, 1_000, 0), log.searchMaxTimestamp(1).run());
    }

    @Test
    void aDeletedRecordDoesNotHideTheNewestOfThoseThatAreLeft() {
        try (var builder = new BatchBuilder()) {
            for (long timestampMs : new long[] {9_000, 3_000, 5_000}) builder.append(timestampMs, null, new byte[1]);
            append(log, builder.build(Head.DEFAULT));
        }
        append(log, batchAt(4_000, Head.DEFAULT, "later"));
        log.highWatermark(4);
        log.raiseStart(1);

        assertEquals(new Found(2, 5_000, 0), log.searchMaxTimestamp(4).run());
    }

    @Test
    void ofEqualTimestampsInSeveralSegmentsTheFirstIsFound() {
        for (int i = 0; i < 3; i++) {
            append(log, batchAt(7_000, Head.DEFAULT, "same"));
            log.roll(NOW);
        }

        assertEquals(new Found(0, 7_000, 0), log.searchMaxTimestamp(3).run());
    }
}
