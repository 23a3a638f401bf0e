package moldau.broker.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.LogCloser;
import moldau.log.LogName;
import moldau.log.Logs;
import moldau.log.TopicPartition;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class CheckpointWriterTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int LOOPS = 32;
    /// The file, and the directory in which it is renamed.
    private static final int SYNCS_PER_WRITE = 2;
    private static final LogDir DIR = new LogDir("d");
    private static final Map<TopicPartition, Long> SOME = Map.of(new TopicPartition("t", 0), 7L);

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimHost host = universe.host("n");
    private final World world = host.boot();
    private final SimDisk disk = host.disk(DIR);
    private final Logs logs = new Logs(disk);
    private final List<RuntimeException> failures = new ArrayList<>();
    private final DataDirectory directory =
            DataDirectory.of(new Uuid(1, 1), disk, logs, new Logs(disk).takeInventory());
    private final CheckpointWriter checkpoints = writerOf(directory);

    private CheckpointWriter writerOf(DataDirectory found) {
        universe.heldLocks().checkAll();
        return new CheckpointWriter(new DataDirectories(List.of(DIR.path()), List.of(DIR), List.of(found)),
                world.work(), LOOPS, world.loops().data(0), (_, why) -> failures.add(why));
    }

    private void note() {
        world.loops().data(0).post(
                () -> checkpoints.note(DIR, Logs.Checkpoint.HIGH_WATERMARK, 0, SOME));
        universe.run(SECOND);
    }

    @Test
    void aFullDiskTakesNoDirectoryOfflineAndTheSameIsWrittenLater() {
        disk.ills().sizeBytes(0);
        note();
        assertEquals(List.of(), failures);

        disk.ills().heal();
        note();

        assertEquals(SOME, logs.read(Logs.Checkpoint.HIGH_WATERMARK));
    }

    /// What one loop noted of a log that left is written again with every note of another.
    @Test
    void whatWasNotedOfALogIsForgottenWhenAnotherTakesItsName() {
        note();
        universe.run(SECOND);

        directory.noted().forget(new TopicPartition("t", 0));
        assertEquals(Map.of(), logs.read(Logs.Checkpoint.HIGH_WATERMARK));
        Map<TopicPartition, Long> other = Map.of(new TopicPartition("u", 0), 3L);
        world.loops().data(0).post(() -> checkpoints.note(DIR, Logs.Checkpoint.HIGH_WATERMARK, 1, other));
        universe.run(SECOND);

        assertEquals(other, logs.read(Logs.Checkpoint.HIGH_WATERMARK));
        note();
        assertEquals(2, logs.read(Logs.Checkpoint.HIGH_WATERMARK).size());
    }

    @Test
    void aForgottenNameIsRememberedForAsLongAsAnOutdatedNoteHasIt() {
        var replaced = new TopicPartition("t", 0);
        var other = new TopicPartition("u", 0);
        startsAfter(checkpoints, 0, Map.of(replaced, 21L));
        directory.noted().forget(replaced);

        for (long start = 1; start <= 3; start++) {
            assertEquals(Map.of(other, start), startsAfter(checkpoints, 1, Map.of(other, start)));
        }

        assertEquals(Map.of(replaced, 5L, other, 3L), startsAfter(checkpoints, 0, Map.of(replaced, 5L)));
    }

    @Test
    void theStartOfAnOpenedLogIsKeptUntilItsOwnEventLoopNotesIt() {
        var opened = new TopicPartition("t", 0);
        var other = new TopicPartition("u", 0);
        disk.createDirectory(LogName.live(opened));
        logs.write(Logs.Checkpoint.LOG_START, Map.of(opened, 21L));
        DataDirectory found = DataDirectory.of(new Uuid(1, 1), disk, logs, new Logs(disk).takeInventory());
        var writer = writerOf(found);
        found.unopened().remove(opened);

        assertEquals(Map.of(opened, 21L, other, 3L), startsAfter(writer, 1, Map.of(other, 3L)));
        assertEquals(Map.of(other, 3L), startsAfter(writer, 0, Map.of(opened, 0L)));
    }

    @Test
    void theCleanersOffsetOfAnOpenedLogIsKeptUntilTheLogIsCut() {
        var opened = new TopicPartition("t", 0);
        var other = new TopicPartition("u", 0);
        disk.createDirectory(LogName.live(opened));
        logs.write(Logs.Checkpoint.CLEANER, Map.of(opened, 21L));
        DataDirectory found = DataDirectory.of(new Uuid(1, 1), disk, logs, new Logs(disk).takeInventory());
        var writer = writerOf(found);
        found.unopened().remove(opened);

        assertEquals(Map.of(opened, 21L, other, 3L), after(writer, Logs.Checkpoint.CLEANER, 1, Map.of(other, 3L)));
        found.noted().forgetWhatWasCut(opened, 0);
        assertEquals(Map.of(other, 4L), after(writer, Logs.Checkpoint.CLEANER, 1, Map.of(other, 4L)));
    }

    @Test
    void aTruncationDoesNotTakeAStartOutOfTheFile() {
        var truncated = new TopicPartition("t", 0);
        var other = new TopicPartition("u", 0);
        startsAfter(checkpoints, 0, Map.of(truncated, 21L));

        directory.noted().forgetWhatWasCut(truncated, 0);

        assertEquals(Map.of(truncated, 21L, other, 3L), startsAfter(checkpoints, 1, Map.of(other, 3L)));
    }

    @Test
    void theStartsOfAnEventLoopThatMetAFullDiskStayInTheFile() {
        var deleted = new TopicPartition("t", 0);
        var other = new TopicPartition("u", 0);
        startsAfter(checkpoints, 0, Map.of(deleted, 21L));
        disk.ills().sizeBytes(0);
        assertEquals(Map.of(deleted, 21L), startsAfter(checkpoints, 0, Map.of(deleted, 30L)));

        disk.ills().heal();

        assertEquals(Map.of(deleted, 30L, other, 3L), startsAfter(checkpoints, 1, Map.of(other, 3L)));
    }

    private Map<TopicPartition, Long> startsAfter(CheckpointWriter writer, int loop, Map<TopicPartition, Long> starts) {
        return after(writer, Logs.Checkpoint.LOG_START, loop, starts);
    }

    /// Returns what the file holds after one event loop has noted these offsets.
    private Map<TopicPartition, Long> after(
            CheckpointWriter writer, Logs.Checkpoint kind, int loop, Map<TopicPartition, Long> offsets) {
        world.loops().data(0).post(() -> writer.note(DIR, kind, loop, offsets));
        universe.run(SECOND);
        return logs.read(kind);
    }

    private void noteOnEveryLoop(int from, long offset, boolean isPeriodic) {
        for (int loop = from; loop < LOOPS; loop++) {
            var offsets = Map.of(new TopicPartition("t", loop), offset);
            if (isPeriodic) checkpoints.notePeriodic(DIR, Logs.Checkpoint.RECOVERY_POINT, loop, offsets);
            else checkpoints.note(DIR, Logs.Checkpoint.RECOVERY_POINT, loop, offsets);
            universe.run(SECOND / 10);
        }
    }

    @Test
    void periodicNotesOfAllLoopsAreWrittenOnce() {
        noteOnEveryLoop(0, 7, true);

        assertEquals(SYNCS_PER_WRITE, disk.syncs());
        assertEquals(LOOPS, logs.read(Logs.Checkpoint.RECOVERY_POINT).size());
    }

    @Test
    void aLoopThatIsStuckKeepsNoOtherFromTheFile() {
        noteOnEveryLoop(1, 7, true);
        noteOnEveryLoop(1, 8, true);

        assertEquals(SYNCS_PER_WRITE, disk.syncs());
        assertEquals(LOOPS - 1, logs.read(Logs.Checkpoint.RECOVERY_POINT).size());
    }

    @Test
    void allThatIsNotedWhileTheDiskStallsNeedsOneWrite() {
        disk.ills().stalled(true);
        noteOnEveryLoop(0, 7, false);
        noteOnEveryLoop(0, 8, false);

        disk.ills().heal();
        universe.run(SECOND);

        assertEquals(SYNCS_PER_WRITE, disk.syncs());
        assertEquals(Set.of(8L), Set.copyOf(logs.read(Logs.Checkpoint.RECOVERY_POINT).values()));
    }

    @Test
    void oneWritePurgesAllLogsThatWereCut() {
        noteOnEveryLoop(0, 7, true);

        for (int i = 1; i < LOOPS; i++) directory.noted().forgetWhatWasCut(new TopicPartition("t", i), 0);
        for (int i = 1; i < LOOPS; i++) directory.noted().purge(new TopicPartition("t", i));

        assertEquals(2 * SYNCS_PER_WRITE, disk.syncs());
        assertEquals(SOME, logs.read(Logs.Checkpoint.RECOVERY_POINT));
    }

    @Test
    void aTruncationRewritesNoFileThatIsStillTrueAndVoidsAHigherNote() {
        var cut = new TopicPartition("t", 0);
        after(checkpoints, Logs.Checkpoint.RECOVERY_POINT, 0, Map.of(cut, 7L));
        directory.noted().note(Logs.Checkpoint.RECOVERY_POINT, 0, Map.of(cut, 9L));

        directory.noted().forgetWhatWasCut(cut, 7);
        directory.noted().purge(cut);

        assertEquals(SYNCS_PER_WRITE, disk.syncs());
        assertEquals(Map.of(cut, 7L), logs.read(Logs.Checkpoint.RECOVERY_POINT));
        directory.noted().write(Logs.Checkpoint.RECOVERY_POINT);
        assertEquals(Map.of(), logs.read(Logs.Checkpoint.RECOVERY_POINT));
    }

    /// An event loop cuts the log while a job is syncing the first file that has its recovery point.
    @Test
    void aLogThatIsCutDuringAWriteIsPurgedAfterIt() {
        var cut = new TopicPartition("t", 0);
        disk.ills().failsSync(_ -> {
            directory.noted().forgetWhatWasCut(cut, 0);
            return false;
        });
        assertEquals(SOME, after(checkpoints, Logs.Checkpoint.RECOVERY_POINT, 0, SOME));

        directory.noted().purge(cut);

        assertEquals(Map.of(), logs.read(Logs.Checkpoint.RECOVERY_POINT));
    }

    @Test
    void aPurgeThatFindsTheDiskFullIsStillOwed() {
        var cut = new TopicPartition("t", 0);
        after(checkpoints, Logs.Checkpoint.RECOVERY_POINT, 0, SOME);
        directory.noted().forgetWhatWasCut(cut, 0);
        disk.ills().sizeBytes(0);
        assertThrows(DiskFault.class, () -> directory.noted().purge(cut));

        disk.ills().heal();
        directory.noted().purge(cut);

        assertEquals(Map.of(), logs.read(Logs.Checkpoint.RECOVERY_POINT));
    }

    @Test
    void aLateNoteDoesNotReplaceTheOffsetsOfAShutdown() {
        LogCloser.mark(List.of(directory),
                List.of(new LogCloser.Closed(new TopicPartition("t", 0), DIR, 7, 0, 7, true)), 1);

        assertEquals(SOME, after(checkpoints, Logs.Checkpoint.RECOVERY_POINT, 0, Map.of()));
    }

    @Test
    void startsThatABrokenDiskHasNotStoredAreNotConfirmed() {
        var heard = new ArrayList<String>();
        disk.ills().failsSync(_ -> true);

        checkpoints.note(DIR, Logs.Checkpoint.LOG_START, 0, SOME);
        checkpoints.whenStartsWritten(
                DIR, world.loops().data(0), () -> heard.add("written"), () -> heard.add("failed"));
        universe.run(SECOND);

        assertEquals(List.of("failed"), heard);
    }

    @Test
    void aBrokenDiskIsReported() {
        disk.ills().failsSync(_ -> true);
        note();

        assertInstanceOf(DiskFault.class, failures.getFirst());
    }
}
