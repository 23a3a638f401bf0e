package moldau.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import moldau.log.journal.Block;
import moldau.log.journal.Entry;
import moldau.log.journal.JournalFiles;
import moldau.log.journal.Key;
import moldau.wire.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When a log uses the journal, and what becomes of it when the disk is full, fails or is used by others.
class JournalTest {
    private static final Cleaning.Limits LIMITS = new Cleaning.Limits(1000, 1 << 20);

    private final JournaledLog node = new JournaledLog(1);

    @BeforeEach
    void warmUp() {
        node.warmUp();
    }

    private boolean write(String value) {
        Written.append(node.log, value);
        return node.makeDurable();
    }

    private static List<Path> keys(SimDisk disk) {
        return disk.list(LogName.live(Written.PARTITION)).stream().filter(each -> Key.of(each) != null).toList();
    }

    @Test
    void aSmallWriteTakesOneSyncAndMovesNoRecoveryPoint() {
        long before = node.disk.syncs();

        assertTrue(write("a"));

        assertEquals(1, node.disk.syncs() - before);
        assertEquals(2, node.log.recoveryPoint());
        assertEquals(List.of("warm", "warm", "a"), Written.values(JournaledLog.recovered(node.withoutPower())));
    }

    @Test
    void aLargeWriteFlushesItsSegmentAndTheNextSmallOneFollowsIt() {
        assertFalse(write("x".repeat(600)));
        assertEquals(3, node.log.recoveryPoint());
        assertTrue(write("a"));

        assertEquals(4, JournaledLog.recovered(node.withoutPower()).endOffset());
    }

    @Test
    void anEntryBehindALostBlockShowsThatTheLogIsShort() {
        assertTrue(write("a"));
        assertTrue(write("b"));
        SimDisk spoilt = node.withoutPower();
        for (Path each : JournalFiles.in(spoilt)) spoilt.spoil(each, 0, new byte[Block.PAGE_BYTES]);

        Log log = started(spoilt);

        assertEquals(2, log.endOffset());
        assertTrue(log.losses().wasShort());
    }

    @Test
    void aLogThatHasLostOnlyUnflushedRecordsIsNotShort() {
        assertTrue(write("a"));
        Written.append(node.log, "unflushed");

        Log log = started(node.withoutPower());

        assertEquals(3, log.endOffset());
        assertFalse(log.losses().wasShort());
    }

    private static Log started(SimDisk disk) {
        var logs = new Logs(disk);
        OpeningHints hints = logs.takeInventory().hints(Written.PARTITION, Written.NOW);
        return logs.open(new Workbench(disk, Opening.FILES_MAX), hints, Written.PARTITION, JournaledLog.SETTINGS);
    }

    @Test
    void aNewLeaderEpochNeedsNoFlushOfItsOwn() {
        node.log.appendAsLeader(Written.batch("a"), 7, Origin.CLIENT, Written.NOW);
        node.log.write();

        assertTrue(node.makeDurable());

        Log again = JournaledLog.recovered(node.withoutPower());
        assertEquals(List.of(0, 7), List.of(again.epochAt(1), again.epochAt(2)));
    }

    @Test
    void anAgreedEpochNeedsAFlushOfTheDirectory() {
        node.log.epochNote().raise(3);

        assertFalse(write("a"));
        assertFalse(node.log.epochNote().awaitsFlush());
    }

    @Test
    void flushMessagesIsObeyed() {
        node.log.settings(JournaledLog.SETTINGS.withFlush(1, Long.MAX_VALUE, LogSettings.Durability.FSYNC));

        assertFalse(write("a"));
    }

    @Test
    void aReplayLeavesNeitherJournalNorKeys() {
        write("a");
        SimDisk disk = node.withoutPower();

        JournaledLog.recovered(disk);

        assertEquals(List.of(), JournalFiles.in(disk));
        assertEquals(List.of(), keys(disk));
    }

    @Test
    void whoeverDeletesTheKeyVoidsTheEntries() {
        write("a");
        SimDisk disk = node.withoutPower();
        assertTrue(keys(disk).getFirst().name().endsWith(".deleted"));
        keys(disk).forEach(disk::delete);

        assertEquals(2, JournaledLog.recovered(disk).endOffset());
    }

    @Test
    void aReplayWithoutRoomKeepsTheJournal() {
        write("a");
        SimDisk disk = node.withoutPower();
        disk.ills().sizeBytes(0);

        assertEquals(DiskFault.Kind.FULL, assertThrows(DiskFault.class, () -> JournaledLog.recovered(disk)).kind());

        disk.ills().emptied();
        assertEquals(3, JournaledLog.recovered(disk).endOffset());
    }

    @Test
    void aRoundReachesALogWhoseDirectoryHasAnotherName() {
        write("a");
        Log moved = node.log;
        Path renamed = moved.rename(LogName.path(Written.PARTITION, LogName.Kind.DELETE, new Uuid(1, 2)));
        node.log = Written.create(node.disk, JournaledLog.SETTINGS);

        for (int i = 0; i < 40; i++) write("b");

        Path segment = SegmentFiles.path(renamed, 0, SegmentFiles.LOG);
        assertEquals(moved.sizeBytes(), node.disk.readPlatter(segment, 0, ByteBuffer.allocate(1 << 20)));
    }

    @Test
    void onANearlyFullDiskItDoesNotGrowAndIsFreedSooner() {
        int files = JournalFiles.in(node.disk).size();
        node.disk.ills().sizeBytes(node.disk.totalBytes() - node.disk.usableBytes() + 50_000);

        for (int i = 0; i < 40; i++) assertTrue(write("a"), "write " + i);

        assertEquals(files, JournalFiles.in(node.disk).size());
        assertEquals(42, JournaledLog.recovered(node.withoutPower()).endOffset());
    }

    @Test
    void noCopyOfARecordStaysInAQuietJournal() {
        for (int i = 0; i < 10; i++) assertTrue(write("secret"));

        node.waitSeconds(2);

        for (Path each : JournalFiles.in(node.disk)) {
            ByteBuffer bytes = ByteBuffer.allocate(node.disk.journalFileBytes());
            node.disk.readPlatter(each, 0, bytes);
            assertArrayEquals(new byte[bytes.capacity()], bytes.array(), each.name());
        }
        assertTrue(write("a"));
        assertEquals(13, JournaledLog.recovered(node.withoutPower()).endOffset());
    }

    @Test
    void afterAFailedSyncNoEntryCountsAndTheJournalStays() {
        write("a");
        node.disk.ills().failsSync(path -> path.name().startsWith("moldau-journal-"));

        for (int i = 0; i < 2; i++) {
            Written.append(node.log, "b");
            Entry entry = node.write(node.log.journalEntry(node.log.bytesForJournal(Written.NOW)));
            assertNotNull(entry.failure());
            assertFalse(node.log.journaled(entry));
            node.disk.ills().heal();
        }

        assertEquals(List.of(node.journal.fault()), node.failures);
        assertEquals(3, node.log.durableEnd());
        assertEquals(0, node.disk.slicesLent());
        assertFalse(JournalFiles.in(node.disk).isEmpty());
    }

    @Test
    void compactionWaitsUntilTheJournalIsDoneWithASegment() {
        node.log.settings(JournaledLog.SETTINGS.withCleanup(false, true));
        write("a");
        node.log.roll(Written.NOW);
        node.log.highWatermark(3);

        assertTrue(node.log.hasJournaledClosedSegment());
        assertNull(node.log.cleaning(LIMITS, Written.NOW));

        node.flush();
        assertNotNull(node.log.cleaning(LIMITS, Written.NOW));
    }
}
