package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.SMALL;
import static moldau.log.Written.append;
import static moldau.log.Written.batch;
import static moldau.log.Written.values;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Between an I/O error and the moment when its directory is offline, a log refuses changes and keeps its records.
final class FailedAppendTest {
    private static final long PRODUCER = 2;

    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, SMALL);
    private final ByteBuffer abortMarker = Written.marker(false, PRODUCER, 1);

    @BeforeEach
    void gatherABatchAndBreakTheDisk() {
        append(log, Written.transactional(PRODUCER, 0, 0, "written"));
        log.appendAsLeader(batch("gathered"), 0, Origin.CLIENT, NOW);
        disk.ills().failsWrites(true);
    }

    @Test
    void theTransactionIndexOfALeaderFails() {
        assertThrows(DiskFault.class, () -> log.appendAsLeader(abortMarker, 0, Origin.COORDINATOR, NOW));
        assertOnlyTheWrittenBatchCounts();
    }

    @Test
    void theTransactionIndexOfAFollowerFails() {
        abortMarker.putLong(abortMarker.position(), 2);
        assertThrows(DiskFault.class, () -> log.appendAsFollower(abortMarker, 0, NOW));
        assertOnlyTheWrittenBatchCounts();
    }

    @Test
    void aWriteFails() {
        log.appendAsLeader(Written.marker(true, PRODUCER, 1), 0, Origin.COORDINATOR, NOW);
        assertThrows(DiskFault.class, log::write);
        assertOnlyTheWrittenBatchCounts();
    }

    @Test
    void aRollFails() {
        assertThrows(DiskFault.class, () -> log.roll(NOW));
        assertOnlyTheWrittenBatchCounts();
    }

    private void assertOnlyTheWrittenBatchCounts() {
        disk.ills().heal();
        assertThrows(DiskFault.class, log::write);
        assertThrows(DiskFault.class, () -> log.appendAsLeader(batch("late"), 0, Origin.CLIENT, NOW));
        assertThrows(DiskFault.class, () -> log.appendAsFollower(batch("late"), 0, NOW));
        assertThrows(DiskFault.class, () -> log.roll(NOW));
        assertThrows(DiskFault.class, () -> log.truncateTo(0, NOW));

        // An election can also reach the partition before the directory is offline.
        log.beginEpoch(1);
        log.checkInvariants();
        assertTrue(log.producers().hasOpenTransaction(PRODUCER, (short) 0));
        assertEquals(List.of("written"), values(log));

        assertThrows(DiskFault.class, log::close);
        assertEquals(List.of("written"), values(Written.reopened(disk, SMALL, OpeningHints.unclean(NOW))));
    }
}
