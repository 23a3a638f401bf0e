package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.append;
import static moldau.log.Written.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.Allocated;
import moldau.base.sim.CrashPoints;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Record;
import moldau.wire.batch.Records;
import org.junit.jupiter.api.Test;

/// I8: compaction keeps the last value of each key below the clean point and every offset, touches
/// neither the active segment nor what is open, and drops tombstones and markers after their delay.
final class CleaningTest {
    private static final long DELAY = 1000;
    private static final LogSettings COMPACTED = Written.SMALL.withCleanup(false, true)
        .withCompaction(new LogSettings.Compaction(0.01, 0, Long.MAX_VALUE, DELAY));
    private static final Cleaning.Limits LIMITS = new Cleaning.Limits(1000, 1 << 20);

    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, COMPACTED);

    /// `a=1` is a record, `a` a tombstone.
    private static ByteBuffer batch(Head head, String... pairs) {
        BatchBuilder builder = new BatchBuilder();
        for (String pair : pairs) {
            int split = pair.indexOf('=');
            byte[] key = (split < 0 ? pair : pair.substring(0, split)).getBytes(
                StandardCharsets.UTF_8);
            byte[] value = split < 0 ? null
                : pair.substring(split + 1).getBytes(StandardCharsets.UTF_8);
            builder.append(1000, key, value);
        }
        return builder.build(head);
    }

    private void put(String... pairs) {
        append(log, batch(Head.DEFAULT, pairs));
        log.highWatermark(log.endOffset());
    }

    private void roll() {
        log.roll(NOW);
    }

    private Cleaning clean(long nowMs) {
        Cleaning cleaning = Written.cleaning(log, LIMITS, nowMs);
        cleaning.run();
        log.cleaned(cleaning).run();
        log.checkInvariants();
        return cleaning;
    }

    @Test
    void aCleaningThatIsCancelledWhileItRewritesLeavesTheLogToTheNext() {
        put("a=1");
        put("a=2");
        roll();
        Cleaning cancelled = Written.cleaning(log, LIMITS, NOW);
        for (int piece = 0; piece < 3; piece++) cancelled.run(1);

        cancelled.cancel();

        assertTrue(cancelled.run(Long.MAX_VALUE));
        assertFalse(cancelled.isCurrent() || cancelled.hasGroup());
        cancelled.abandon();
        assertEquals(List.of("0:a=1", "1:a=2"), content(log));
        clean(NOW);
        assertEquals(List.of("1:a=2"), content(log));
    }

    @Test
    void aCompressedBatchIsCompactedThroughAWindow() {
        Log large = Written.create(Written.disk(), COMPACTED.withSegmentBytes(1 << 20));
        var builder = new BatchBuilder();
        for (int i = 0; i < 200; i++) builder.append(1000, new byte[] {(byte) i}, new byte[i == 9 ? 8 << 20 : 40_000]);
        append(large, builder.build(Head.DEFAULT.withCompression(Compression.of(Codec.GZIP))));
        append(large, batch(Head.DEFAULT, "a=new"));
        large.highWatermark(large.endOffset());
        large.roll(NOW);
        Cleaning cleaning = large.cleaning(new Cleaning.Limits(1000, Records.UNPACKED_BYTES_MAX), NOW);

        long allocated = Allocated.during(cleaning::run);

        assertTrue(allocated < 2 << 20, "allocated " + allocated);
        large.cleaned(cleaning).run();
        List<Record> kept = new Records().all(new Batch().wrap(bytes(large.read(0, 1, true, large.endOffset()))));
        assertEquals(LongStream.range(0, 200).filter(offset -> offset != 'a').boxed().toList(),
            kept.stream().map(Record::offset).toList());
        assertEquals(ByteBuffer.allocate(8 << 20), kept.get(9).value());
    }

    /// `offset:key=value` of all records, with `^` behind those whose batch has a delete horizon.
    private static List<String> content(Log log) {
        List<String> content = new ArrayList<>();
        long offset = log.startOffset();
        Records records = new Records();
        while (offset < log.endOffset()) {
            Disk.Slice slice = log.read(offset, 1 << 20, true, log.endOffset());
            Batches batches = new Batches().over(bytes(slice));
            while (batches.next()) {
                Batch batch = batches.batch();
                assertTrue(batch.isIntact());
                assertTrue(batch.baseOffset() >= offset || content.isEmpty());
                records.over(batch);
                while (records.next()) {
                    String key = batch.isControl() ? "!"
                        : StandardCharsets.UTF_8.decode(records.key()).toString();
                    String value = batch.isControl() || !records.hasValue() ? ""
                        : "=" + StandardCharsets.UTF_8.decode(records.value());
                    content.add(records.offset() + ":" + key + value
                        + (batch.hasDeleteHorizon() ? "^" : ""));
                }
                offset = batch.nextOffset();
            }
        }
        return content;
    }

    @Test
    void theLastOfEachKeyStaysAtItsOffset() {
        put("a=1", "b=1");
        put("a=2");
        put("c=1", "a=3");
        roll();
        put("a=active");

        Cleaning cleaning = clean(NOW);

        assertEquals(5, cleaning.cleanedUpTo());
        assertEquals(List.of("1:b=1", "3:c=1", "4:a=3", "5:a=active"), content(log));
        assertEquals(6, log.endOffset());
    }

    @Test
    void manySmallSegmentsBecomeOneAndEveryOffsetIsStillFound() {
        for (int i = 0; i < 40; i++) put("k" + i % 4 + "=" + i);
        roll();
        int before = log.segmentCount();

        clean(NOW);

        assertTrue(log.segmentCount() < before);
        assertEquals(List.of("36:k0=36", "37:k1=37", "38:k2=38", "39:k3=39"), content(log));
        for (long offset = 0; offset < 40; offset++) {
            Batch batch = new Batch().wrap(bytes(log.read(offset, 1, true, 40)));
            assertTrue(batch.lastOffset() >= offset);
        }
        Written.close(log);
        Log again = Written.reopened(disk, COMPACTED, new OpeningHints(true, 0, 0, 40, NOW));
        assertEquals(content(log.endOffset() == 40 ? again : log), content(again));
        assertEquals(4, content(again).size());
        assertEquals(4, content(Written.reopened(disk, COMPACTED,
            new OpeningHints(false, 0, 0, 40, NOW))).size());
    }

    /// The share must be larger than `min.cleanable.dirty.ratio`, not equal.
    @Test
    void aLogIsCleanedOnlyAboveItsRatio() {
        log.settings(COMPACTED.withCompaction(new LogSettings.Compaction(1, 0, Long.MAX_VALUE, DELAY)));
        put("a=1");
        put("a=2");
        roll();

        assertNull(log.cleaning(LIMITS, NOW));
        assertEquals(0, log.dirtRatio(NOW));
        log.settings(COMPACTED);
        assertEquals(1, log.dirtRatio(NOW));
    }

    @Test
    void aCleaningInPiecesEndsAsOneAtOnce() {
        for (int i = 0; i < 40; i++) put("k" + i % 4 + "=" + i);
        roll();
        Cleaning cleaning = log.cleaning(new Cleaning.Limits(1000, 1, 0, 1 << 20), NOW);

        int pieces = 1;
        while (!cleaning.run(100)) pieces++;
        log.cleaned(cleaning).run();

        assertTrue(pieces > 20);
        assertEquals(List.of("36:k0=36", "37:k1=37", "38:k2=38", "39:k3=39"), content(log));
    }

    /// Writes 100 records in 20 segments, of which compaction removes every tenth.
    private Cleaning ofManyGroups() {
        log.settings(COMPACTED.withCompaction(new LogSettings.Compaction(0.5, 0, Long.MAX_VALUE, DELAY)));
        for (int i = 0; i < 100; i++) put("k" + (i % 10 == 9 ? i - 1 : i) + "=1");
        roll();
        return log.cleaning(LIMITS, NOW);
    }

    /// @return how many groups that took
    private static int cleanUpTo(Log log, Cleaning cleaning, long offset) {
        int groups = 0;
        for (; !cleaning.isOver() && log.cleanEnd() < offset; groups++) {
            cleaning.run(Long.MAX_VALUE);
            log.cleaned(cleaning).run();
        }
        return groups;
    }

    @Test
    void aCleaningNeedsRoomForOneGroup() {
        Cleaning cleaning = ofManyGroups();
        disk.ills().sizeBytes(disk.totalBytes() - disk.usableBytes() + 500);

        cleanUpTo(log, cleaning, 100);

        assertEquals(90, content(log).size());
    }

    @Test
    void aRestartGoesOnWithTheNextGroupHoweverLittleIsLeft() {
        cleanUpTo(log, ofManyGroups(), 80);
        Written.flush(log);

        Log again = Written.reopened(disk, log.settings(), new OpeningHints(false, 100, 0, 100, NOW));

        assertEquals(4, cleanUpTo(again, again.cleaning(LIMITS, NOW), 100));
        assertEquals(90, content(again).size());
        assertTrue(disk.list(log.directory()).stream().noneMatch(each -> CleaningProgress.parse(each.name()) != null));
    }

    @Test
    void aCleaningOutlastsRetentionAndTheTruncationOfUncommittedRecords() {
        Cleaning cleaning = ofManyGroups();
        cleanUpTo(log, cleaning, 20);
        cleaning.run(Long.MAX_VALUE);
        log.raiseStart(30);
        log.removeOld(NOW).run();
        log.cleaned(cleaning).run();
        append(log, batch(Head.DEFAULT, "uncommitted=1"));
        log.truncateTo(100, NOW);

        cleanUpTo(log, cleaning, 100);

        assertEquals(100, log.cleanEnd());
        assertEquals(63, content(log).size());
    }

    @Test
    void compressedBatchesStayCompressed() {
        append(log, batch(Head.DEFAULT.withCompression(Compression.of(Codec.GZIP)), "a=1", "b=1"));
        put("a=2");
        roll();
        log.highWatermark(3);

        clean(NOW);

        assertEquals(List.of("1:b=1", "2:a=2"), content(log));
        assertEquals(Codec.GZIP, new Batch().wrap(bytes(log.read(0, 1, true, 3))).codec());
    }

    @Test
    void aTombstoneGetsADateAndGoesWhenItHasPassed() {
        put("a=1", "b=1");
        put("a");
        roll();

        clean(NOW);
        assertEquals(List.of("1:b=1", "2:a^"), content(log));
        put("c=1");
        roll();
        clean(NOW + DELAY - 1);
        assertEquals(List.of("1:b=1", "2:a^", "3:c=1"), content(log));
        put("c=2");
        roll();
        clean(NOW + DELAY);

        assertEquals(List.of("1:b=1", "4:c=2"), content(log));
    }

    @Test
    void aTombstoneThatIsKeptForEverStaysUntilTheRetentionIsShortened() {
        log.settings(COMPACTED.withCompaction(new LogSettings.Compaction(0.01, 0, Long.MAX_VALUE, Long.MAX_VALUE)));
        put("a=1");
        put("a");
        for (int round = 0; round < 3; round++) writeAndClean("b=" + round, NOW + round * DELAY);
        assertEquals(List.of("1:a", "4:b=2"), content(log));

        log.settings(COMPACTED);
        writeAndClean("b=3", NOW + 3 * DELAY);
        assertEquals(List.of("1:a^", "5:b=3"), content(log));
        writeAndClean("b=4", NOW + 4 * DELAY);
        assertEquals(List.of("6:b=4"), content(log));
    }

    @Test
    void aDeleteHorizonThatOverflowedIsNotTakenForThePast() {
        BatchBuilder builder = new BatchBuilder().begin(0, NOW + Long.MAX_VALUE);
        builder.append(1000, new byte[] {'a'}, null);
        Batch batch = new Batch().wrap(builder.build(Head.DEFAULT));

        try (var cleaner = new BatchCleaner(NOW, Long.MAX_VALUE, 1 << 20)) {
            assertEquals(batch.size(), cleaner.clean(batch, new KeyOffsets(10, 0.9), false, false).remaining());
        }
    }

    private void writeAndClean(String pair, long nowMs) {
        put(pair);
        roll();
        clean(nowMs);
    }

    @Test
    void abortedRecordsGoAndTheirMarkerAfterItsDelay() {
        append(log, batch(Head.DEFAULT.withProducer(7, (short) 0, 0).withTransactional(true),
            "a=aborted"));
        put("a=1");
        log.appendAsLeader(Written.marker(false, 7, 1), 0, Origin.COORDINATOR, NOW);
        log.write();
        put("z=1");
        roll();

        clean(NOW);
        assertEquals(List.of("1:a=1", "2:!", "3:z=1"), content(log));
        assertEquals(1, log.abortedTransactions(0, 4).size(), "readers may hold what was replaced");
        put("z=2");
        roll();
        clean(NOW);
        assertEquals(List.of("1:a=1", "2:!^", "4:z=2"), content(log));
        assertEquals(List.of(), log.abortedTransactions(0, 5));
        put("z=3");
        roll();
        clean(NOW + DELAY);
        assertEquals(List.of("1:a=1", "2:!^", "5:z=3"), content(log), "only the marker has the producer's epoch");
        log.expireProducers(Long.MAX_VALUE, 1);
        put("z=4");
        roll();
        clean(NOW + DELAY);

        assertEquals(List.of("1:a=1", "6:z=4"), content(log));
    }

    @Test
    void nothingAtOrAboveAnOpenTransactionIsTouched() {
        put("a=1");
        put("a=2");
        roll();
        append(log, batch(Head.DEFAULT.withProducer(7, (short) 0, 0).withTransactional(true),
            "b=open"));
        put("a=3");
        roll();
        put("a=4");

        Cleaning cleaning = clean(NOW);

        assertEquals(2, cleaning.cleanedUpTo());
        assertEquals(List.of("1:a=2", "2:b=open", "3:a=3", "4:a=4"), content(log));
    }

    @Test
    void theNewestSequenceOfAProducerOutlivesItsRecords() {
        append(log, batch(Head.DEFAULT.withProducer(7, (short) 0, 0), "a=1"));
        append(log, batch(Head.DEFAULT.withProducer(7, (short) 0, 1), "a=2"));
        put("a=3");
        roll();

        clean(NOW);
        Written.close(log);
        for (Path path : disk.list(log.directory())) {
            if (path.name().endsWith(".snapshot")) disk.delete(path);
        }
        Log again = Written.reopened(disk, COMPACTED, OpeningHints.clean(NOW));

        assertEquals(List.of("2:a=3"), content(again));
        Appended repeated = append(again, batch(Head.DEFAULT.withProducer(7, (short) 0, 1), "a=2"));
        assertEquals(new Appended.Duplicate(1, 1, 1000), repeated);
    }

    @Test
    void recordsWithoutKeysGo() {
        append(log, Written.batch("no key"));
        put("a=1");
        roll();
        log.highWatermark(2);

        clean(NOW);

        assertEquals(List.of("1:a=1"), content(log));
    }

    @Test
    void whatHasNoRoomForItsKeysWaitsForTheNextRun() {
        for (int i = 0; i < 10; i++) put("k" + i % 5 + "=1");
        for (int i = 0; i < 10; i++) put("k" + (9 - i) + "=2");
        roll();
        Cleaning first = log.cleaning(new Cleaning.Limits(10, 1 << 20), NOW);
        first.run();
        log.cleaned(first);

        assertEquals(15, first.cleanedUpTo());
        assertEquals(15, content(log).size());
        clean(NOW);
        assertEquals(10, content(log).size());
    }

    @Test
    void aKeyTakesRoomOnceHoweverManyRecordsItHas() {
        for (int i = 0; i < 100; i++) put("k" + i % 3 + "=" + i);
        roll();
        Cleaning cleaning = log.cleaning(new Cleaning.Limits(10, 1 << 20), NOW);
        cleaning.run();
        log.cleaned(cleaning);

        assertEquals(List.of("97:k1=97", "98:k2=98", "99:k0=99"), content(log));
    }

    @Test
    void theLagOfAChangelogCountsFromItsNewestRecord() {
        var plain = new LogSettings.Compaction(0, 500, Long.MAX_VALUE, DELAY);
        log.settings(COMPACTED.withCompaction(plain.ofChangelog()));
        put("a=1");
        put("a=2");
        roll();
        assertNull(log.cleaning(LIMITS, NOW), "the input has paused");

        BatchBuilder later = new BatchBuilder();
        later.append(1500, new byte[] {'b'}, new byte[] {'1'});
        append(log, later.build(Head.DEFAULT));
        log.highWatermark(log.endOffset());
        clean(NOW);

        assertEquals(List.of("1:a=2", "2:b=1"), content(log));
    }

    @Test
    void withoutADeadlineAnErasedValueGoesTwoWeeksAfterTheLastWrite() {
        put("a=1", "b=1");
        roll();
        clean(NOW);
        var seldomDirty = new LogSettings.Compaction(0.9, 0, Long.MAX_VALUE, DELAY);
        log.settings(COMPACTED.withCompaction(seldomDirty.withDefaultLag()));
        put("a=2");
        long earlyMs = log.segments.active().modifiedMs(log.bench()) + LogSettings.Compaction.DEFAULT_LAG_MS;
        long dueMs = earlyMs + NOW;
        assertFalse(log.isRolledByRetention(earlyMs));
        assertTrue(log.isRolledByRetention(dueMs));
        roll();
        while (log.dirtRead() instanceof LogRead read) read.runAndFinish();
        assertNull(log.cleaning(LIMITS, earlyMs));

        clean(dueMs);

        assertEquals(List.of("1:b=1", "2:a=2"), content(log));
    }

    @Test
    void aDirtyRatioOfOneKeepsEveryRecordBeyondTheTwoWeeks() {
        var neverDirty = new LogSettings.Compaction(1, 0, Long.MAX_VALUE, DELAY);
        log.settings(COMPACTED.withCompaction(neverDirty.withDefaultLag()));
        put("a=1");
        put("a=2");
        long lateMs = log.segments.active().modifiedMs(log.bench()) + 2 * LogSettings.Compaction.DEFAULT_LAG_MS;
        assertFalse(log.isRolledByRetention(lateMs));
        roll();
        while (log.dirtRead() instanceof LogRead read) read.runAndFinish();

        assertNull(log.cleaning(LIMITS, lateMs));
    }

    @Test
    void aChangelogWithADeadlineIsCompactedByTheClock() {
        log.settings(COMPACTED.withCompaction(new LogSettings.Compaction(0, 500, 600, DELAY).ofChangelog()));
        put("a=1");
        put("a=2");
        roll();

        clean(NOW);

        assertEquals(List.of("1:a=2"), content(log));
    }

    @Test
    void cleaningWaitsUntilItPaysAndRecordsAreOldEnough() {
        LogSettings.Compaction half = new LogSettings.Compaction(0.5, 0, Long.MAX_VALUE, DELAY);
        put("a=1");
        assertNull(log.cleaning(LIMITS, NOW), "the active segment");
        roll();
        log.settings(COMPACTED.withCompaction(new LogSettings.Compaction(0, NOW, Long.MAX_VALUE,
            DELAY)));
        assertNull(log.cleaning(LIMITS, NOW), "too young");
        log.settings(COMPACTED.withCompaction(half));
        clean(NOW);
        assertNull(log.cleaning(LIMITS, NOW), "nothing dirty");
        log.settings(Written.SMALL);
        assertNull(log.cleaning(LIMITS, NOW), "policy delete");
    }

    @Test
    void aLogThatWasCutMeanwhileIsLeftAlone() {
        for (int i = 0; i < 20; i++) put("k=" + i);
        roll();
        Cleaning cleaning = log.cleaning(LIMITS, NOW);
        cleaning.run();
        log.truncateTo(12, NOW);

        log.cleaned(cleaning).run();

        assertEquals(12, content(log).size());
        assertEquals(0, log.cleanEnd());
        for (Path path : disk.list(log.directory())) assertFalse(path.name().endsWith(".cleaned"));
    }

    @Test
    void aLogThatIsNotCompactedAnyMoreIsLeftAlone() {
        for (int i = 0; i < 20; i++) put("k=" + i);
        roll();
        var tiered = COMPACTED.withTiering(new Tiering(true, true, false, -1, -1, 0, -1));
        for (LogSettings changed : List.of(COMPACTED.withCleanup(true, false), tiered)) {
            log.settings(COMPACTED);
            Cleaning cleaning = log.cleaning(LIMITS, NOW);
            cleaning.run();
            log.settings(changed);

            log.cleaned(cleaning).run();

            assertEquals(20, content(log).size());
            assertEquals(0, log.cleanEnd());
        }
    }

    @Test
    void aSearchByTimeThatACleaningHasOvertakenDoesNotCount() {
        for (int i = 1; i <= 3; i++) {
            var builder = new BatchBuilder();
            builder.append(1000 * i, new byte[] {(byte) i}, new byte[1]);
            append(log, builder.build(Head.DEFAULT));
            if (i < 3) roll();
        }
        log.highWatermark(3);
        TimeSearch search = log.searchTime(2000, 3);
        assertTrue(search.isOf(log));

        clean(NOW);

        assertFalse(search.isOf(log));
        assertEquals(1, log.searchTime(2000, 3).run().offset());
    }

    @Test
    void aDiskThatIsFullAtAnyByteOfACleaningLosesNoTimestamp() {
        put("a=1");
        put("b=1");
        roll();
        long total = disk.totalBytes();
        for (int room = 0; log.cleanEnd() == 0; room++) {
            disk.ills().sizeBytes(total);
            Cleaning cleaning = log.cleaning(LIMITS, NOW);
            disk.ills().sizeBytes(total - disk.usableBytes() + room);
            try {
                cleaning.run();
                log.cleaned(cleaning).run();
            } catch (DiskFault fault) {
                assertEquals(DiskFault.Kind.FULL, fault.kind());
            }
        }

        assertEquals(0, log.searchTime(1000, 2).run().offset());
    }

    @Test
    void whatWasCutOffIsNotCleanAnyMore() {
        for (int i = 0; i < 20; i++) put("k=" + i);
        roll();
        clean(NOW);
        assertEquals(20, log.cleanEnd());
        log.truncateTo(12, NOW);
        Written.flush(log);
        put("k=a", "k=b");
        roll();

        clean(NOW);

        assertEquals(List.of("13:k=b"), content(log));
    }

    @Test
    void aLogThatBeginsAnewIsNotCleanAboveItsStart() {
        for (int i = 0; i < 20; i++) put("k=" + i);
        roll();
        clean(NOW);

        log.truncateFully(5, NOW);

        assertEquals(5, log.cleanEnd());
    }

    @Test
    void aFullDiskLeavesTheLogAsItWas() {
        for (int i = 0; i < 20; i++) put("k" + i + "=" + i);
        roll();
        Cleaning cleaning = log.cleaning(LIMITS, NOW);
        disk.ills().sizeBytes(disk.totalBytes() - disk.usableBytes() + 300);

        DiskFault fault = org.junit.jupiter.api.Assertions.assertThrows(DiskFault.class,
            cleaning::run);

        assertEquals(DiskFault.Kind.FULL, fault.kind());
        for (Path path : disk.list(log.directory())) assertFalse(path.name().endsWith(".cleaned"));
        disk.ills().heal();
        assertEquals(20, content(log).size());
        clean(NOW);
        assertEquals(20, content(log).size());
    }

    @Test
    void aPowerFailureDuringCleaningLeavesTheOldOrTheNew() {
        for (int i = 0; i < 14; i++) put("k" + i % 3 + "=" + i);
        roll();
        put("k0=active");
        Written.flush(log);
        List<String> before = content(log);
        CrashPoints points = CrashPoints.on(disk);
        points.promise("open");

        Cleaning cleaning = log.cleaning(LIMITS, NOW);
        cleaning.run();
        Removal removal = log.cleaned(cleaning);
        List<String> after = content(log);
        Written.flush(log);
        points.promise("done");
        removal.run();

        assertEquals(4, after.size());
        int images = points.forEach(new CrashPoints.Options(4, 400), (image, promised) -> {
            for (boolean clean : new boolean[] {false, true}) {
                SimDisk copy = image.copy();
                Log again = Written.reopened(copy, COMPACTED,
                    new OpeningHints(clean, 15, 0, 15, NOW));
                List<String> found = content(again);
                boolean old = found.equals(before);
                assertTrue(old && !promised.equals("done") || isBetween(found, before, after),
                    () -> promised + ": " + found);
                assertEquals(15, again.endOffset());
                assertEquals(found, content(Written.reopened(copy, COMPACTED,
                    new OpeningHints(false, 0, 0, 15, NOW))));
            }
        });
        assertTrue(images > 50, () -> images + " images");
    }

    /// Each group of segments is old or new; none is both or neither.
    private static boolean isBetween(List<String> found, List<String> before, List<String> after) {
        return before.containsAll(found) && found.containsAll(after);
    }
}
