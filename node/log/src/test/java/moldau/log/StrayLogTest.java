package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Map;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.Test;

/// The logs are set aside as every release does it: by a rename, with no note of their high watermark.
final class StrayLogTest {
    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, Written.SMALL);

    private void append(int epoch, int records) {
        for (int i = 0; i < records; i++) {
            log.appendAsLeader(Written.batch("record"), epoch, Origin.CLIENT, Written.NOW);
            log.write();
        }
    }

    private StrayLog setAside() {
        Written.close(log);
        LogName.setAside(disk, Written.PARTITION);
        return find();
    }

    private StrayLog find() {
        return StrayLog.findAll(disk, Map.of()).getFirst();
    }

    private Path last(StrayLog stray, String suffix) {
        return SegmentFiles.path(stray.directory(), disk.list(stray.directory()).stream()
                .mapToLong(each -> SegmentFiles.offset(each.name(), SegmentFiles.LOG)).max().orElseThrow(), suffix);
    }

    @Test
    void aLeaderMustHaveEveryRecord() {
        append(3, 19);
        StrayLog stray = setAside();

        assertTrue(stray.isCoveredBy(new EpochEnd(3, 19)));
        assertTrue(stray.isCoveredBy(new EpochEnd(3, 500)));
        assertFalse(stray.isCoveredBy(new EpochEnd(3, 18)));
        assertFalse(stray.isCoveredBy(EpochEnd.UNKNOWN));
    }

    @Test
    void aLeaderThatMissedTheLastEpochHasOtherRecordsAtItsOffsets() {
        append(3, 5);
        append(4, 5);

        assertFalse(setAside().isCoveredBy(new EpochEnd(3, 500)));
    }

    @Test
    void aLogWithoutRecordsIsAlwaysCovered() {
        assertTrue(setAside().isCoveredBy(EpochEnd.UNKNOWN));
    }

    @Test
    void theEndIsFoundWithoutEpochsAndWithAWrongIndexOrAnEmptySegment() {
        append(3, 5);
        append(4, 14);
        StrayLog stray = setAside();
        if (disk.exists(stray.directory().child(Epochs.FILE))) disk.delete(stray.directory().child(Epochs.FILE));
        for (int position : new int[] {-1, 7, 1 << 20}) {
            try (Disk.File index = disk.open(last(stray, SegmentFiles.INDEX), Disk.Mode.CREATE)) {
                index.write(0, ByteBuffer.allocate(8).putInt(4, position));
            }
            assertEquals(new EpochEnd(4, 19), find().end());
        }

        disk.open(SegmentFiles.path(stray.directory(), 19, SegmentFiles.LOG), Disk.Mode.CREATE).close();
        assertEquals(new EpochEnd(4, 19), find().end());
    }

    @Test
    void aLogThatIsDamagedAtItsEndIsNeverCovered() {
        append(3, 2);
        StrayLog stray = setAside();
        try (Disk.File segment = disk.open(last(stray, SegmentFiles.LOG), Disk.Mode.WRITE)) {
            segment.write(segment.size(), ByteBuffer.allocate(100));
        }

        StrayLog damaged = StrayLog.findAll(disk, Map.of(stray.directory(), stray)).getFirst();
        assertFalse(damaged.isCoveredBy(new EpochEnd(3, 500)));
        assertFalse(damaged.isCoveredBy(EpochEnd.UNKNOWN));
    }
}
