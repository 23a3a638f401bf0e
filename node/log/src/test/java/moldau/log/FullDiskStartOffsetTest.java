package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.base.Path;
import moldau.base.sim.Chance;
import org.junit.jupiter.api.Test;

/// Deleted records stay deleted (I67) although the disk has no room for the file that says where the log starts.
final class FullDiskStartOffsetTest extends TieredLogFixture {
    /// The offset is within the first segment, so that no segment's name gives it away.
    private static final long START = 2;

    private final KeptLog kept = new KeptLog(Written.TOPIC_ID, Written.PARTITION);

    @Test
    void aLogThatIsDeletedOnAFullDiskComesBackWithItsStartOffsetAndCleanEnd() {
        fillUntiered();
        log.compaction.resumeAt(9);
        fillDisk();
        kept.flush(disk, kept.takeOpen(disk, log));
        disk.cutPower(new Chance(1, "power", 0));

        OpeningHints hints = kept.bringBack(disk, Written.PARTITION, nowMs);

        assertEquals(List.of(START, 9L), List.of(hints.startOffset(), hints.cleanEnd()));
        assertEquals(List.of(), filesNamed("moldau-deleted"));
    }

    @Test
    void aLogThatIsUndeletedOnAFullDiskKeepsItsStartOffsetThroughAPowerCut() {
        fillUntiered();
        kept.flush(disk, kept.takeOpen(disk, log));
        fillDisk();

        kept.bringBack(disk, Written.PARTITION, nowMs);

        assertEquals(START, startAfterPowerCut());
    }

    @Test
    void aTieredLogStoresEachStartOffsetOnAFullDiskAndAfterIt() {
        fill();
        tend();
        for (long start = 1; start <= 2; start++) {
            fillDisk();
            log.raiseStart(start);
            Written.flush(log);
            assertEquals(List.of("moldau-tier-start-" + start), filesNamed("moldau-tier-start-"));
            assertEquals(start, startAfterPowerCut());
        }

        log.raiseStart(3);
        Written.flush(log);

        assertEquals(List.of("moldau-tier-start"), filesNamed("moldau-tier-start"));
        assertEquals(3, startAfterPowerCut());
    }

    private void fillUntiered() {
        log.settings(Written.SMALL);
        fill();
        log.raiseStart(START);
        Written.flush(log);
    }

    private void fillDisk() {
        disk.ills().sizeBytes(disk.totalBytes() - disk.usableBytes());
    }

    private long startAfterPowerCut() {
        disk.cutPower(new Chance(1, "power", 0));
        disk.ills().emptied();
        log = Written.reopened(disk, log.settings(), OpeningHints.unclean(nowMs));
        log.highWatermark(log.endOffset());
        return log.earliestOffset();
    }

    private List<String> filesNamed(String prefix) {
        return disk.list(LogName.live(Written.PARTITION)).stream().map(Path::name)
                .filter(each -> each.startsWith(prefix)).toList();
    }
}
