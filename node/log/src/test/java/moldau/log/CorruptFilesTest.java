package moldau.log;

import static moldau.log.Written.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// I11: corruption that no checksum covers, in an index or in a batch's offset, deletes and exposes no record.
final class CorruptFilesTest {
    private static final int SECTOR_BYTES = 512;
    private static final LogSettings LARGE = Written.SMALL.withSegmentBytes(8 << 20).withIndex(1 << 20, 100);
    private static final LogSettings COMPACTED = LARGE.withCleanup(true, true);

    private final SimDisk disk = Written.disk();
    private Log log = Written.create(disk, COMPACTED);

    private Path file(String suffix) {
        return SegmentFiles.path(log.directory(), 0, suffix);
    }

    private void overwrite(String suffix, long position, ByteBuffer bytes) {
        try (Disk.File file = disk.open(file(suffix), Disk.Mode.WRITE)) {
            file.write(position, bytes);
        }
    }

    private int size(String suffix) {
        return SmallFile.bytes(disk, file(suffix)).remaining();
    }

    private void put(Head head, String key, String value) {
        var builder = new BatchBuilder();
        builder.append(NOW, key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
        assertInstanceOf(Appended.At.class, Written.append(log, builder.build(head)));
    }

    /// Each transaction takes two offsets.
    private void abort(int transactions) {
        for (int i = 0; i < transactions; i++) {
            put(Head.DEFAULT.withTransactional(true).withProducer(7, (short) 0, i), "account", "aborted");
            log.appendAsLeader(Written.marker(false, 7, 0), 0, Origin.COORDINATOR, NOW);
            log.write();
        }
    }

    private void closeSegment() {
        log.highWatermark(log.endOffset());
        log.roll(NOW);
        Written.flush(log);
    }

    private void restart(LogSettings settings, boolean isClean) {
        long end = log.endOffset();
        Written.close(log);
        log = Written.reopened(disk, settings, new OpeningHints(isClean, end, 0, end, NOW));
    }

    private void compact() {
        Cleaning cleaning = log.cleaning(new Cleaning.Limits(1000, 1 << 20), NOW);
        cleaning.run();
        log.cleaned(cleaning).run();
    }

    private static void assertCorrupt(Executable what) {
        assertEquals(DiskFault.Kind.ROTTEN, assertThrows(DiskFault.class, what).kind());
    }

    @Test
    void aFetchGetsAllItsAbortedTransactionsOrFails() {
        abort(300);
        closeSegment();
        // The second page of the index begins with the transaction at offset 240.
        overwrite(SegmentFiles.TXN_INDEX, 145 * TxnIndex.ENTRY_BYTES, ByteBuffer.allocate(SECTOR_BYTES));
        for (long offset = 0; offset < 320; offset += 2) {
            long from = offset;
            if (offset >= 240) {
                assertCorrupt(() -> log.abortedTransactions(from, from + 1));
            } else {
                assertEquals(List.of(new AbortedTransaction(7, offset, offset + 1, offset + 2)),
                    log.abortedTransactions(offset, offset + 1));
            }
        }
    }

    @Test
    void compactionDoesNotReplaceACommittedValueWithAnAbortedOne() {
        put(Head.DEFAULT, "account", "committed");
        abort(1);
        closeSegment();
        overwrite(SegmentFiles.TXN_INDEX, 0, ByteBuffer.allocate(TxnIndex.ENTRY_BYTES));
        assertCorrupt(this::compact);
        put(Head.DEFAULT, "other", "later");
        Written.flush(log);
        restart(COMPACTED, false);
        compact();
        assertEquals(List.of("committed", "later"), Written.values(log));
    }

    @Test
    void aSegmentIsNotUploadedWithoutItsAbortedTransactions() {
        abort(30);
        closeSegment();
        overwrite(SegmentFiles.TXN_INDEX, 0, ByteBuffer.allocate(SECTOR_BYTES));
        assertCorrupt(() -> log.tier().nextToCopy(NOW).aborted());
        log.losses().checkIndexes();
        assertTrue(log.losses().needsReopening());
    }

    @Test
    void aTruncationDoesNotHideThatAbortedTransactionsAreMissing() {
        abort(30);
        overwrite(SegmentFiles.TXN_INDEX, 0, ByteBuffer.allocate(SECTOR_BYTES));
        log.truncateTo(58, NOW);
        assertCorrupt(() -> log.abortedTransactions(0, 58));
        restart(COMPACTED, true);
        assertEquals(29, log.abortedTransactions(0, 58).size());
    }

    @Test
    void anyFlippedBitOfATransactionIndexIsRepaired() {
        abort(2);
        closeSegment();
        ByteBuffer intact = SmallFile.bytes(disk, file(SegmentFiles.TXN_INDEX));
        for (int bit = 0; bit < 8 * intact.remaining(); bit++) {
            byte flipped = (byte) (intact.get(bit / 8) ^ 1 << bit % 8);
            overwrite(SegmentFiles.TXN_INDEX, bit / 8, ByteBuffer.wrap(new byte[] {flipped}));
            assertCorrupt(() -> log.abortedTransactions(0, 4));
            restart(COMPACTED, true);
            assertEquals(intact, SmallFile.bytes(disk, file(SegmentFiles.TXN_INDEX)));
        }
    }

    @Test
    void aCorruptSnapshotOfProducersIsReportedAndHoldsNoReaderBack() {
        abort(3);
        restart(LARGE, true);
        disk.spoil(log.snapshots.path(6), 12, new byte[] {1});
        restart(LARGE, true);
        assertEquals(6, log.lastStableOffset());
        assertEquals(1, log.losses().takeNotes().size());
    }

    @Test
    void whatAnotherBrokerHasCompactedMayLackAnyTombstone() {
        for (int i = 0; i < 4; i++) put(Head.DEFAULT, "account", "" + i);
        closeSegment();
        compact();
        Written.close(log);
        var hints = new OpeningHints(true, 4, 0, 4, 4, NOW);
        assertEquals(0, Written.reopened(disk, COMPACTED, hints).purges().endOffset());
        for (Path each : disk.list(log.directory())) if (each.name().endsWith(SegmentFiles.DELETED)) disk.delete(each);
        assertEquals(4, Written.reopened(disk, COMPACTED, hints).purges().endOffset());
    }

    @Test
    void aRecoveryKeepsWhatFollowsAFlushedSegmentThatIsMissing() {
        for (int i = 0; i < 3; i++) {
            Written.append(log, "" + i);
            closeSegment();
        }
        ByteBuffer lost = SmallFile.bytes(disk, file(SegmentFiles.LOG));
        disk.delete(file(SegmentFiles.LOG));
        for (int start = 0; start < 2; start++) {
            log = Written.reopened(disk, LARGE, OpeningHints.unclean(NOW));
            assertCorrupt(() -> log.read(0, 100, true, 3));
        }
        overwrite(SegmentFiles.LOG, 0, lost);
        restart(LARGE, true);
        assertEquals(List.of("0", "1", "2"), Written.values(log));
    }

    @Test
    void aSegmentDoesNotExpireBecauseItsTimeIndexIsZeroed() {
        for (int i = 0; i < 20; i++) Written.append(log, Written.batchAt(NOW - 19 + i, Head.DEFAULT, "event"));
        closeSegment();
        restart(LARGE.withRetention(1000, -1), true);
        overwrite(SegmentFiles.TIME_INDEX, 0, ByteBuffer.allocate(size(SegmentFiles.TIME_INDEX)));
        assertNull(log.removeOld(NOW + 1000));
        assertEquals(19, log.searchTime(NOW, 20).run().offset());
        log.removeOld(NOW + 1001).run();
        assertEquals(20, log.startOffset());
    }

    @Test
    void compactionDoesNotBelieveAnOffsetThatIsOutOfOrder() {
        for (int i = 0; i < 8; i++) put(Head.DEFAULT, i % 4 == 2 ? "account" : "other-" + i, "" + i);
        closeSegment();
        // All batches have one size, and the last value of the account loses two bits of its offset.
        overwrite(SegmentFiles.LOG, size(SegmentFiles.LOG) / 8 * 6, ByteBuffer.allocate(Long.BYTES));
        assertCorrupt(this::compact);
    }

    @Test
    void aCopyDoesNotSkipToAnOffsetThatIsTooHigh() {
        for (int i = 0; i < 10; i++) Written.append(log, "" + i);
        overwrite(SegmentFiles.LOG, size(SegmentFiles.LOG) / 10 * 2, ByteBuffer.allocate(Long.BYTES).putLong(0, 6));
        Log copy = Written.create(Written.disk(), COMPACTED);
        Appended outcome = copy.appendAsFollower(Written.bytes(log.read(0, 1 << 20, true, 10)), 0, NOW);
        copy.write();
        assertEquals(List.of("0", "1"), Written.values(copy));
        assertInstanceOf(Appended.Invalid.class, outcome);
    }

    @Test
    void compactionGoesOnAfterCorruptRecordsWereDeleted() {
        for (int i = 0; i < 4; i++) put(Head.DEFAULT, "account", "" + i);
        closeSegment();
        overwrite(SegmentFiles.LOG, 30, ByteBuffer.wrap(new byte[] {-1, -1}));
        log.raiseStart(1);
        Inspection inspection = log.health().inspection(Inspection.Place.START, 1 << 20);
        inspection.run();
        Mend mend = log.health().blanking(inspection.damage());
        assertEquals(Mend.Fit.WHOLE, mend.run());
        assertTrue(log.health().mend(mend));
        compact();
        assertEquals(List.of("3"), Written.values(log));
    }

    @Test
    void corruptionBelowTheRecoveryPointCostsTheOnlyCopyJustThoseBatches() {
        for (int i = 0; i < 10; i++) Written.append(log, "" + i);
        int batchBytes = size(SegmentFiles.LOG) / 10;
        for (int i : List.of(1, 4, 8)) overwrite(SegmentFiles.LOG, i * batchBytes, ByteBuffer.allocate(30));
        for (List<Long> reported : List.of(List.of(1L, 4L), List.<Long>of())) {
            var bench = new Workbench(disk, 8);
            log = new Logs(disk).openOnlyCopy(bench, new OpeningHints(false, 7, 0, 7, NOW), log.partition(), LARGE);
            log.use(bench);
            assertEquals(List.of("0", "2", "3", "5", "6", "7"), Written.values(log));
            assertEquals(reported, log.losses().takeLost().stream().map(Losses.Range::offset).toList());
        }
        assertEquals(2 * batchBytes, size(".log.corrupt"));
    }

    @Test
    void aRecoveryDoesNotBelievePagesThatAFailedFsyncLeftInTheCache() {
        Written.append(log, "flushed");
        log.flush().run();
        Written.append(log, "only cached");
        disk.ills().failsSync(each -> each.name().endsWith(SegmentFiles.LOG));
        assertThrows(DiskFault.class, log.flush()::run);
        disk.ills().heal();
        log = Written.reopened(disk, LARGE, new OpeningHints(false, 1, 0, 1, NOW));
        assertEquals(List.of("flushed"), Written.values(log));
    }

    @Test
    void aReaderReachesTheEndOfALogWhoseLastRecordsWereGivenUp() {
        for (int i = 0; i < 2; i++) {
            Written.append(log, "" + i);
            closeSegment();
        }
        disk.delete(SegmentFiles.path(log.directory(), 1, SegmentFiles.LOG));
        restart(LARGE, true);
        log.losses().firstGap().skipTo(2);
        log.losses().firstGap().close();
        Batches batches = new Batches().over(Written.bytes(log.read(1, 100, true, 2)));
        assertTrue(batches.next());
        assertEquals(2, batches.batch().nextOffset());
    }

    @Test
    void aRecoveryKeepsAllThatItCutsOff() {
        for (int i = 0; i < 5; i++) Written.append(log, "x".repeat(500_000));
        overwrite(SegmentFiles.LOG, SECTOR_BYTES, ByteBuffer.allocate(SECTOR_BYTES));
        ByteBuffer before = SmallFile.bytes(disk, file(SegmentFiles.LOG));
        restart(LARGE, false);
        assertEquals(0, log.endOffset());
        assertEquals(before, SmallFile.bytes(disk, file(".log.cut")));
    }

    @Test
    void aDamagedOffsetIndexHidesNoAbortedTransaction() {
        abort(300);
        closeSegment();
        for (int at = 0; at < size(SegmentFiles.INDEX); at += OffsetIndex.ENTRY_BYTES) {
            overwrite(SegmentFiles.INDEX, at, ByteBuffer.allocate(Integer.BYTES).putInt(0, 1));
        }
        Disk.Slice half = log.read(0, size(SegmentFiles.LOG) / 2, true, 600);
        assertEquals(298, log.abortedTransactions(0, 600, half).get(149).firstOffset());
    }

    @Test
    void aFetchDoesNotSkipRecordsThatACorruptHeaderDenies() {
        Written.append(log, "0", "1");
        Written.append(log, "2");
        closeSegment();
        // The last offset delta of the first batch falls from 1 to 0.
        overwrite(SegmentFiles.LOG, 26, ByteBuffer.allocate(1));
        assertCorrupt(() -> log.read(1, 1 << 20, true, 3));
    }

    @Test
    void neitherASearchByTimeNorARebuiltIndexPassesOverCorruptBatches() {
        for (int i = 0; i < 4; i++) Written.append(log, Written.batchAt(NOW + i, Head.DEFAULT, "event"));
        closeSegment();
        Written.append(log, Written.batchAt(NOW + 4, Head.DEFAULT, "event"));
        overwrite(SegmentFiles.LOG, size(SegmentFiles.LOG) / 4, ByteBuffer.allocate(20));
        assertCorrupt(() -> log.searchTime(NOW + 1, 5).run());
        disk.delete(file(SegmentFiles.INDEX));
        restart(LARGE, true);
        assertCorrupt(() -> log.read(1, 1 << 20, true, 5));
        assertEquals(1, log.losses().firstGap().offset());
    }

    @Test
    void whatALeaderLeavesOutWithoutSayingWhyMayHaveBeenATombstone() {
        for (String key : List.of("a", "b", "b", "c")) put(Head.DEFAULT, key, "value");
        closeSegment();
        Purges ofCopy = Written.create(Written.disk(), COMPACTED).purges();
        ofCopy.inheritMissingOffsets(Written.bytes(log.read(0, 1 << 20, true, 4)));
        assertEquals(0, ofCopy.endOffset());
        compact();
        ofCopy.inheritMissingOffsets(Written.bytes(log.read(0, 1 << 20, true, 4)));
        assertEquals(2, ofCopy.endOffset());
    }
}
