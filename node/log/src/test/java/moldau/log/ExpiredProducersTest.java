package moldau.log;

import static moldau.log.Written.append;
import static moldau.log.Written.batchAt;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// One segment holds a week of producers that each wrote once, and a last day with a few more.
final class ExpiredProducersTest {
    private static final long DAY_MS = 86_400_000;
    private static final long TODAY = 7 * DAY_MS;
    private static final LogSettings SETTINGS = Written.SMALL.withSegmentBytes(1 << 20).withIndex(1 << 16, 4096)
        .withSegmentMs(30 * DAY_MS, 0);
    private static final int EXPIRED = 2_000;
    private static final int LIVE = 500;
    private static final long IN_TRANSACTION = 10_000;
    private static final long BACKFILLING = 10_001;

    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, SETTINGS);

    ExpiredProducersTest() {
        append(log, Written.transactional(IN_TRANSACTION, 0, 0, "open"));
        for (int id = 0; id < EXPIRED; id++) write(first(id, DAY_MS));
        write(first(EXPIRED, TODAY));
        write(first(BACKFILLING, DAY_MS));
        for (int id = EXPIRED + 1; id < EXPIRED + LIVE; id++) write(first(id, TODAY));
    }

    private void write(ByteBuffer batch) {
        log.appendAsLeader(batch, 0, Origin.CLIENT, TODAY);
        log.write();
    }

    private static ByteBuffer first(long producerId, long timestampMs) {
        return batchAt(timestampMs, Head.DEFAULT.withProducer(producerId, (short) 0, 0), "v");
    }

    private static void assertKeepsWhatMatters(Log log) {
        assertTrue(log.producers().count() < 2 * LIVE, log.producers().count() + " producers");
        assertTrue(log.producers().hasOpenTransaction(IN_TRANSACTION, (short) 0));
        assertInstanceOf(Appended.Duplicate.class, append(log, first(EXPIRED, TODAY)));
        assertInstanceOf(Appended.Duplicate.class, append(log, first(BACKFILLING, DAY_MS)));
    }

    @Test
    void aRecoveryDoesNotBringThemBack() {
        assertKeepsWhatMatters(Written.reopened(disk, SETTINGS, OpeningHints.unclean(TODAY)));
    }

    @Test
    void producersOutliveTheirRecordsThoughTheFileOfEpochsIsMissing() {
        long end = log.endOffset();
        log.highWatermark(end);
        log.roll(TODAY);
        Written.flush(log);
        log.raiseStart(end);
        log.removeOld(TODAY).run();
        Written.flush(log);
        disk.delete(log.directory().child(Epochs.FILE));

        Log recovered = Written.reopened(disk, SETTINGS, new OpeningHints(false, end, end, end, TODAY));

        assertInstanceOf(Appended.Duplicate.class, append(recovered, first(EXPIRED, TODAY)));
    }

    @Test
    void aTruncationDoesNotBringThemBack() {
        log.expireProducers(TODAY, DAY_MS);

        log.truncateTo(log.endOffset() - 1, TODAY);

        assertKeepsWhatMatters(log);
    }

    @Test
    void theLastWriterOfALogWithOnlyOldTimestampsIsKept() {
        Log reopened = Written.reopened(disk, SETTINGS, OpeningHints.unclean(TODAY + 2 * DAY_MS));

        assertTrue(reopened.producers().count() < LIVE);
        assertInstanceOf(Appended.Duplicate.class, append(reopened, first(EXPIRED + LIVE - 1, TODAY)));
    }
}
