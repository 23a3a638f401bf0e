package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.CrashPoints;
import moldau.base.sim.SimDisk;
import moldau.log.journal.JournalFiles;
import org.junit.jupiter.api.Test;

/// The power fails after every step of a log that uses the journal. What was acknowledged is there afterwards (I17),
/// and no entry that was ever written puts a wrong record into the log (I128). All batches have one size, so that old
/// and new ones always fit together.
class JournalCrashTest {
    private static final CrashPoints.Options CUTS = new CrashPoints.Options(3, 24);

    private final JournaledLog node = new JournaledLog(1);
    private final List<String> values = new ArrayList<>();
    /// The log before a truncation that is not flushed yet.
    private List<String> beforeCut = List.of();
    private final ByteArrayOutputStream allBlocks = new ByteArrayOutputStream();
    private CrashPoints points;
    private int acknowledged;
    private int written;

    /// @param histories the logs of which a crash may leave a beginning
    /// @param blocks the files of the journal, at each moment until now
    private record Promise(List<String> acknowledged, List<List<String>> histories, byte[] blocks) {}

    @Test
    void writesBesideRoundsThatFreeTheJournal() {
        begin();
        for (int i = 0; i < 24; i++) assertTrue(write());
        assertEquals(2, node.log.recoveryPoint());
        assertTrue(JournalFiles.in(node.disk).size() < 6, "24 blocks have overwritten each other");
        checkEveryCrash();
    }

    @Test
    void aTruncationAndOtherRecordsInItsPlace() {
        begin();
        for (int i = 0; i < 4; i++) assertTrue(write());
        truncate(3);
        assertTrue(write());
        assertTrue(write());
        truncate(4);
        assertTrue(write());
        checkEveryCrash();
    }

    @Test
    void aNewLeaderAppendsBeforeItsTruncationIsFlushed() {
        begin();
        for (int i = 0; i < 2; i++) assertTrue(write());
        cut(3);
        for (int i = 0; i < 3; i++) append();
        makeDurable();
        checkEveryCrash();
    }

    @Test
    void anotherKeyWithoutATruncation() {
        begin();
        assertTrue(write());
        node.leaveJournal();
        assertTrue(write());
        checkEveryCrash();
    }

    @Test
    void aRollAndATruncationIntoTheSegmentBefore() {
        begin();
        for (int i = 0; i < 3; i++) assertTrue(write());
        assertTrue(node.log.roll(Written.NOW));
        write();
        assertTrue(write());
        truncate(3);
        assertTrue(write());
        checkEveryCrash();
    }

    @Test
    void aCleanStopAndWritesWithTheKeyThatItHasLeft() {
        begin();
        assertTrue(write());
        node.stopCleanlyAndStart();
        write();
        assertTrue(write());
        truncate(3);
        assertTrue(write());
        checkEveryCrash();
    }

    @Test
    void aReplayCanBeCutOffAndRepeated() {
        begin();
        for (int i = 0; i < 5; i++) assertTrue(write());
        points.forEach(new CrashPoints.Options(1, 4), (image, promised) -> {
            CrashPoints again = CrashPoints.on(image);
            JournaledLog.recovered(image);
            again.forEach(new CrashPoints.Options(2, 4), (second, _) -> checkKept(second, (Promise) promised));
        });
    }

    private void begin() {
        node.warmUp();
        values.addAll(Written.values(node.log));
        acknowledged = values.size();
        points = CrashPoints.on(node.disk);
        promise();
    }

    /// @return whether the journal has taken it
    private boolean write() {
        append();
        return makeDurable();
    }

    private void append() {
        values.add("%04d".formatted(written++));
        promise();
        Written.append(node.log, values.getLast());
    }

    private boolean makeDurable() {
        boolean isJournaled = node.makeDurable();
        acknowledged = values.size();
        beforeCut = List.of();
        promise();
        // The crash points take only the latest writes of a file.
        assertEquals(values, Written.values(JournaledLog.recovered(node.withoutPower())));
        return isJournaled;
    }

    private void truncate(int end) {
        cut(end);
        makeDurable();
    }

    private void cut(int end) {
        node.leaveJournal();
        acknowledged = end;
        beforeCut = List.copyOf(values);
        values.subList(end, values.size()).clear();
        promise();
        node.log.truncateTo(end, Written.NOW);
    }

    private void promise() {
        for (Path each : JournalFiles.in(node.disk)) {
            ByteBuffer bytes = ByteBuffer.allocate(node.disk.journalFileBytes());
            node.disk.readPlatter(each, 0, bytes);
            if (bytes.getInt(0) != 0) allBlocks.writeBytes(bytes.array());
        }
        // The latest blocks are enough, and keep the test quick.
        byte[] ever = allBlocks.toByteArray();
        byte[] blocks = Arrays.copyOfRange(ever, Math.max(0, ever.length - (256 << 10)), ever.length);
        List<String> all = List.copyOf(values);
        points.promise(new Promise(all.subList(0, acknowledged), List.of(beforeCut, all), blocks));
    }

    private void checkEveryCrash() {
        points.forEach(CUTS, (image, promised) -> {
            checkHarmless(image.copy(), (Promise) promised);
            checkKept(image, (Promise) promised);
        });
        assertEquals(List.of(), node.failures);
    }

    private static void checkKept(SimDisk image, Promise promised) {
        List<String> found = Written.values(JournaledLog.recovered(image));
        assertTrue(startsWith(found, promised.acknowledged), found + " lacks some of " + promised.acknowledged);
        checkHasExisted(found, promised);
    }

    /// Older blocks take the place of the journal.
    private static void checkHarmless(SimDisk image, Promise promised) {
        JournalFiles.in(image).forEach(image::delete);
        try (Disk.File file = image.open(new Path("moldau-journal-0"), Disk.Mode.CREATE)) {
            file.write(0, ByteBuffer.wrap(promised.blocks));
        }
        checkHasExisted(Written.values(JournaledLog.recovered(image)), promised);
    }

    private static void checkHasExisted(List<String> found, Promise promised) {
        assertTrue(promised.histories.stream().anyMatch(each -> startsWith(each, found)),
                found + " is no beginning of " + promised.histories);
    }

    private static boolean startsWith(List<String> all, List<String> start) {
        return all.size() >= start.size() && all.subList(0, start.size()).equals(start);
    }
}
