package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.values;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A recovery from a [ResumePoint] reads only what follows it, and finds the same as one that reads everything.
final class ResumePointTest {
    private static final LogSettings SETTINGS = Written.SMALL.withSegmentBytes(1 << 16);

    private final SimDisk disk = Written.disk();
    private Log log = Written.create(disk, SETTINGS);
    private int epoch;

    @Test
    void onlyTheBatchesAfterItAreRead() {
        transact(10);
        long flushedBytes = moveResumePoint();
        transact(3);

        assertEquals(log.sizeBytes() - flushedBytes, scannedBytes());
    }

    @Test
    void itServesAfterItsSegmentWasClosed() {
        transact(10);
        long flushedBytes = moveResumePoint();
        log.roll(NOW);
        transact(3);

        assertEquals(log.sizeBytes() - flushedBytes, scannedBytes());
    }

    @Test
    void itOutlivesACleanStopAndARecovery() {
        transact(10);
        moveResumePoint();
        Written.close(log);
        Written.reopened(disk, SETTINGS, OpeningHints.clean(NOW));
        log = recover(disk);

        assertEquals(0, scannedBytes());
        assertEquals(0, log.resumePoints().dueBytes(NOW, 0));
    }

    @Test
    void anInheritedLogGetsOneWithoutAWrite() {
        transact(10);
        Written.close(log);
        log = Written.reopened(disk, SETTINGS, OpeningHints.clean(NOW));

        assertEquals(0, log.resumePoints().dueBytes(NOW, 30_000));
        assertEquals(log.sizeBytes(), log.resumePoints().dueBytes(NOW + 30_000, 30_000));
        moveResumePoint();
        assertEquals(0, scannedBytes());
    }

    @Test
    void aTransactionWhoseMarkerIsNotCommittedStillHoldsReadersBack() {
        transact(1);
        moveResumePoint();

        Log again = recover(disk);
        again.highWatermark(1);

        assertEquals(0, again.lastStableOffset());
    }

    @Test
    void itDoesNotCountBeforeTheFlushHasEnded() {
        transact(10);
        ResumePointWrite write = log.resumePoints().begin();
        write.run();
        log.resumePoints().ended(write);

        assertEquals(log.sizeBytes(), scannedBytes());
        Written.flush(log);
        assertEquals(0, scannedBytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {".log", ".index", ".timeindex", ".txnindex", ResumePoint.NEXT_FILE})
    void aFailedFsyncLeavesThePreviousOne(String suffix) {
        transact(10);
        long flushedBytes = moveResumePoint();
        transact(10);
        disk.ills().failsSync(path -> path.name().endsWith(suffix));

        assertThrows(DiskFault.class, this::moveResumePoint);

        assertEquals(log.sizeBytes() - flushedBytes, scannedBytes());
    }

    @Test
    void aFullDiskLeavesThePreviousOne() {
        transact(10);
        long flushedBytes = moveResumePoint();
        transact(10);
        disk.ills().sizeBytes(0);

        moveResumePoint();

        assertEquals(log.sizeBytes() - flushedBytes, scannedBytes());
        assertFalse(disk.exists(file(ResumePoint.NEXT_FILE)));
    }

    @Test
    void aTruncationAboveItReadsTheProducersFromIt() {
        transact(10);
        moveResumePoint();
        transact(1);
        ByteBuffer producers = ProducerSnapshot.encode(log.producers());
        long end = log.endOffset();
        transact(3);
        disk.ills().unreadable(log.segments.active().log.path, 0, 1);

        log.truncationRead(end).runAndFinish();
        log.truncateTo(end, NOW);

        assertEquals(producers, ProducerSnapshot.encode(log.producers()));
    }

    @Test
    void aTruncationCancelsOneThatIsBeingWritten() {
        transact(10);
        ResumePointWrite write = log.resumePoints().begin();
        write.run();
        log.truncateTo(4, NOW);
        transact(20);
        Written.flush(log);

        log.resumePoints().ended(write);

        assertFalse(disk.exists(file(ResumePoint.FILE)));
    }

    /// The files look as they did, but they are not flushed this time.
    @Test
    void itIsGoneForGoodWhenTheSameBatchesAreFetchedAgainAfterAKill() {
        transact(10);
        moveResumePoint();
        disk.syncAll();
        log.truncateTo(16, NOW);
        log = Written.reopened(disk, SETTINGS, new OpeningHints(false, 16, 0, 0, NOW));
        transact(2);

        for (int seed = 0; seed < 20; seed++) {
            SimDisk after = disk.copy();
            after.cutPower(new Chance(seed, "power", 0));
            assertFalse(after.exists(file(ResumePoint.FILE)), "seed " + seed);
        }
    }

    /// Somebody has put the file back after another program had truncated the log and written as much again.
    @Test
    void itIsNotBelievedOfOtherBatchesOfTheSameSize() {
        transact(10);
        moveResumePoint();
        ByteBuffer old = SmallFile.bytes(disk, file(ResumePoint.FILE));
        log.truncateTo(16, NOW);
        Written.flush(log);
        epoch++;
        transact(2);
        moveResumePoint();
        SmallFile.replace(disk, file(ResumePoint.FILE), old);

        assertEquals(log.sizeBytes(), scannedBytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {".log", ".index", ".timeindex", ".txnindex", Epochs.FILE, ResumePoint.FILE})
    void aShortenedFileHasTheWholeSegmentRead(String name) {
        transact(10);
        moveResumePoint();
        Path path = name.startsWith(".") ? log.segments.active().path(name) : file(name);
        try (Disk.File file = disk.open(path, Disk.Mode.WRITE)) {
            file.truncate(file.size() - 1);
        }

        assertTrue(scannedBytes() >= log.sizeBytes() - 1);
        recover(disk);
        assertFalse(disk.exists(file(ResumePoint.FILE)));
    }

    @Test
    void aLastBatchThatTheDiskHasTornIsCutOff() {
        transact(10);
        moveResumePoint();
        disk.flipBit(log.segments.active().log.path, (int) log.sizeBytes() - 1, 0);

        assertEquals(log.endOffset() - 1, recover(disk).endOffset());
    }

    @Test
    void eachOfItsBytesIsChecked() {
        transact(2);
        moveResumePoint();

        for (int at = 0; at < SmallFile.bytes(disk, file(ResumePoint.FILE)).remaining(); at++) {
            SimDisk corrupt = disk.copy();
            corrupt.flipBit(file(ResumePoint.FILE), at, 7);
            assertEquals(log.sizeBytes(), recover(corrupt).recovered().scannedBytes(), "byte " + at);
        }
    }

    @Test
    void knownCorruptionIsNotPassedOver() {
        transact(10);
        moveResumePoint();
        disk.flipBit(log.segments.active().log.path, 65, 0);
        Inspection inspection = log.health().inspection(Inspection.Place.START, Integer.MAX_VALUE);
        inspection.run();

        log.health().damage(inspection.damage());
        log.health().damage(null);
        log.resumePoints().revokeIfCorrupt();

        assertNull(log.resumePoints().begin());
        assertEquals(0, recover(disk).endOffset());
    }

    @Test
    void afterAnyHistoryItFindsWhatAWholeRecoveryFinds() {
        for (int seed = 0; seed < 20; seed++) {
            var chance = new Chance(seed, "history", 0);
            var history = new ResumePointTest();
            Written.flush(history.log);
            for (int step = 0; step < 40; step++) history.step(chance);
        }
    }

    private void step(Chance chance) {
        switch (chance.below(10)) {
            case 0 -> log.roll(NOW);
            case 1, 2 -> moveResumePoint();
            case 3 -> {
                log.truncateTo(Math.max(0, log.endOffset() - chance.below(8)), NOW);
                Written.flush(log);
                epoch++;
            }
            case 4, 5 -> {
                long flushedEnd = log.recoveryPoint();
                if (chance.below(2) == 0) disk.cutPower(chance);
                scannedBytes();
                log = recover(disk);
                assertTrue(log.endOffset() >= flushedEnd);
                epoch++;
            }
            default -> transact(1 + chance.below(3));
        }
    }

    /// Each transaction has one record and a producer of its own, and every other one is aborted.
    private void transact(int count) {
        for (int i = 0; i < count; i++) {
            long id = log.endOffset();
            Head head = Head.DEFAULT.withProducer(id, (short) 0, 0).withTransactional(true);
            append(Written.batchAt(NOW + id, head, "v" + id), Origin.CLIENT);
            append(Written.marker(id % 4 > 1, id, 0), Origin.COORDINATOR);
        }
    }

    private void append(ByteBuffer batch, Origin origin) {
        assertInstanceOf(Appended.At.class, log.appendAsLeader(batch, epoch, origin, NOW));
        assertTrue(log.write());
    }

    private long moveResumePoint() {
        Written.moveResumePoint(log);
        return log.sizeBytes();
    }

    /// What a recovery would read now. Its outcome must be that of a recovery without the resume point.
    private long scannedBytes() {
        SimDisk without = disk.copy();
        without.delete(file(ResumePoint.FILE));
        Log resumed = recover(disk.copy());
        assertEquals(contents(recover(without)), contents(resumed));
        return resumed.recovered().scannedBytes();
    }

    private static List<Object> contents(Log log) {
        var all = new ArrayList<Object>(List.of(values(log), log.abortedTransactions(0, log.endOffset()),
            ProducerSnapshot.encode(log.producers()), log.newestTimestamp()));
        for (long offset = 0; offset < log.endOffset(); offset++) {
            all.add(List.of(log.epochAt(offset), log.bytesFrom(offset)));
        }
        return all;
    }

    private static Log recover(SimDisk disk) {
        return Written.reopened(disk, SETTINGS, OpeningHints.unclean(NOW));
    }

    private Path file(String name) {
        return log.directory().child(name);
    }
}
