package moldau.broker.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DataDirectory;
import moldau.log.LogName;
import moldau.log.Logs;
import moldau.log.TopicPartition;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class CheckpointWriterTest {
    private static final long SECOND = 1_000_000_000L;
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
    private final CheckpointWriter checkpoints = new CheckpointWriter(
            new DataDirectories(List.of(DIR.path()), List.of(DIR), List.of(directory)), world.work(),
                    world.loops().data(0),
            (_, why) -> failures.add(why));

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
        var writer = new CheckpointWriter(new DataDirectories(List.of(DIR.path()), List.of(DIR), List.of(found)),
                world.work(), world.loops().data(0), (_, why) -> failures.add(why));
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
        var writer = new CheckpointWriter(new DataDirectories(List.of(DIR.path()), List.of(DIR), List.of(found)),
                world.work(), world.loops().data(0), (_, why) -> failures.add(why));
        found.unopened().remove(opened);

        assertEquals(Map.of(opened, 21L, other, 3L), after(writer, Logs.Checkpoint.CLEANER, 1, Map.of(other, 3L)));
        found.noted().forgetWhatWasCut(opened);
        assertEquals(Map.of(other, 4L), after(writer, Logs.Checkpoint.CLEANER, 1, Map.of(other, 4L)));
    }

    @Test
    void aTruncationDoesNotTakeAStartOutOfTheFile() {
        var truncated = new TopicPartition("t", 0);
        var other = new TopicPartition("u", 0);
        startsAfter(checkpoints, 0, Map.of(truncated, 21L));

        directory.noted().forgetWhatWasCut(truncated);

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

    @Test
    void aBrokenOneDoes() {
        disk.ills().failsSync(_ -> true);
        note();

        assertInstanceOf(DiskFault.class, failures.getFirst());
    }
}
