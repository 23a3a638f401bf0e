package moldau.log;

import static moldau.log.Written.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import moldau.base.Disk;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// I6: a time index that has lost the entry of the newest record, which is far from the segment's end.
final class ShortenedTimeIndexTest {
    private static final LogSettings SETTINGS =
        Written.SMALL.withSegmentBytes(1 << 20).withIndex(1 << 20, 100).withRetention(1000, -1);
    private static final int END = 60;
    private static final int NEWEST = 20;
    private static final long NEWEST_MS = NOW + 500;

    private final SimDisk disk = Written.disk();

    private Log damaged(boolean isActive, boolean hasSeal) {
        Log log = Written.create(disk, SETTINGS);
        for (int i = 0; i < END; i++) {
            Written.append(log, Written.batchAt(i == NEWEST ? NEWEST_MS : NOW, Head.DEFAULT, "x".repeat(10_000)));
        }
        if (!isActive) log.roll(NOW);
        Written.close(log);
        if (!hasSeal) log.segments.first().unseal(log.bench());
        try (Disk.File file = disk.open(log.segments.first().path(SegmentFiles.TIME_INDEX), Disk.Mode.WRITE)) {
            file.truncate(TimeIndex.ENTRY_BYTES);
        }
        return reopened();
    }

    private Log reopened() {
        return Written.reopened(disk, SETTINGS, new OpeningHints(true, END, 0, END, NOW));
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void retentionAndSearchesSeeTheNewestRecord(boolean isActive, boolean hasSeal) {
        Log log = damaged(isActive, hasSeal);

        assertEquals(NEWEST, log.searchTime(NOW + 1, END).run().offset());
        assertNull(log.removeOld(NEWEST_MS + 1000));
        log.removeOld(NEWEST_MS + 1001);
        assertEquals(END, log.startOffset());
    }

    @Test
    void aSearchReadsAnInheritedSegmentOnlyOnce() {
        Log log = damaged(false, false);
        TimeSearch first = log.searchTime(NEWEST_MS + 1, END);
        first.run();
        first.finish();

        disk.ills().failsReads(true);

        assertEquals(Found.NONE, log.searchTime(NEWEST_MS + 1, END).run());
    }

    @Test
    void retentionReadsAnInheritedSegmentOffTheLoopAndNotAgainAfterARestart() {
        Log log = damaged(false, false);
        disk.ills().failsReads(true);
        LogRead read = log.removeSomeOld(NOW, end -> end).read();
        disk.ills().heal();
        read.runAndFinish();
        Written.close(log);

        assertFalse(reopened().removeSomeOld(NOW, end -> end).hasMore());
    }
}
