package moldau.log;

import static moldau.log.Written.SMALL;
import static moldau.log.Written.append;
import static moldau.log.Written.batchAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.base.LogDir;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// From when retention counts. All records here have timestamps of 1970, and five of them fill a segment.
final class RetentionAgeTest {
    private static final long RETENTION_MS = 100_000;
    private static final LogSettings SET = SMALL.withRetention(RETENTION_MS, -1);
    private static final LogSettings UNSET = SET.withRetentionAge(new RetentionAge(true, Long.MIN_VALUE));

    private final SimHost host = new Universe(1, Weather.CALM).host("broker");
    private final SimDisk disk = host.disk(new LogDir("/data"));
    private Log log = Written.create(disk, UNSET);

    private void write(int count) {
        for (int i = 0; i < count; i++) append(log, batchAt(1_000, Head.DEFAULT, "value"));
        log.highWatermark(log.endOffset());
    }

    private long nowMs() {
        return host.clock().wallMs();
    }

    private long startAfter(long ms) {
        host.clock().jumpWall(ms);
        log.removeOld(nowMs());
        return log.startOffset();
    }

    @Test
    void aRetentionThatIsSetGoesByTimestamps() {
        log.settings(SET);
        write(12);

        assertEquals(12, startAfter(0));
    }

    @Test
    void oneThatNobodyHasSetCountsFromTheLastWriteOfEachSegment() {
        write(7);
        host.clock().jumpWall(RETENTION_MS / 2);
        write(5);

        assertEquals(0, startAfter(RETENTION_MS / 2));
        assertEquals(5, startAfter(1));
        assertEquals(12, startAfter(RETENTION_MS / 2));
    }

    @Test
    void aRestartDoesNotBeginThatTimeAgain() {
        write(12);
        host.clock().jumpWall(RETENTION_MS);
        Written.close(log);
        log = Written.reopened(disk, UNSET, OpeningHints.clean(nowMs()));
        log.highWatermark(12);

        assertEquals(0, startAfter(0));
        assertEquals(12, startAfter(1));
    }

    @Test
    void aLogThatIsAlsoCompactedGoesByTimestamps() {
        write(12);
        log.settings(UNSET.withCleanup(true, true));

        assertEquals(12, startAfter(0));
    }

    @Test
    void restoredRecordsStayForOnePeriodOfARetentionThatIsSet() {
        write(12);
        log.settings(SET.withRetentionAge(new RetentionAge(false, Long.MAX_VALUE)));
        assertEquals(0, startAfter(10 * RETENTION_MS));

        log.settings(SET.withRetentionAge(new RetentionAge(false, nowMs())));

        assertEquals(0, startAfter(RETENTION_MS));
        assertEquals(12, startAfter(1));
    }

    @Test
    void recordsAreOverdueAfterTwoPeriods() {
        write(7);
        host.clock().jumpWall(RETENTION_MS / 2);
        write(5);

        assertEquals(0, startHeldAfter(3 * RETENTION_MS / 2));
        assertEquals(5, startHeldAfter(1));
        assertEquals(12, startHeldAfter(RETENTION_MS / 2));
    }

    @Test
    void recordsBeyondTheSizeAreOverdueAtOnce() {
        write(12);
        log.settings(UNSET.withRetention(RETENTION_MS, log.sizeBytes() / 2));

        assertEquals(5, startHeldAfter(0));
    }

    /// As for a reader that never moves.
    private long startHeldAfter(long ms) {
        host.clock().jumpWall(ms);
        log.removeOld(nowMs(), _ -> log.overdueEnd(nowMs()));
        return log.startOffset();
    }
}
