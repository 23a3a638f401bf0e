package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.base.LogDir;
import moldau.base.sim.SimDisk;
import moldau.log.Logs;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class DataDirectoriesTest {
    private static final LogDir A = new LogDir("/a");
    private static final LogDir B = new LogDir("/b");

    private static DataDirectory found(LogDir dir) {
        var disk = new SimDisk(dir);
        var logs = new Logs(disk);
        return DataDirectory.of(new Uuid(1, dir.path().hashCode()), disk, logs, logs.takeInventory());
    }

    @Test
    void aDirectoryOfTheMetadataLogAloneTakesNoOpenFilesFromThePartitions() {
        var dirs = new DataDirectories(
                List.of("/a", "/b"), List.of(A, B), List.of(found(A), found(B), found(new LogDir("/meta"))));

        assertEquals(3_000, dirs.shareOf(6_000));
    }
}
