package moldau.base.os;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import moldau.base.Disk;
import moldau.base.DiskContract;
import moldau.base.LogDir;
import moldau.base.Stage;
import moldau.base.fault.DiskFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The file system keeps the promises of every disk, and some of its own.
final class OsDiskTest extends DiskContract {
    @TempDir
    Path folder;

    @Override
    protected Stage open() {
        return new OsStage();
    }

    @Test
    void linksBelowTheRootAreRefused() throws IOException {
        Path outside = Files.createDirectory(folder.resolve("outside"));
        Path root = Files.createDirectory(folder.resolve("root"));
        Files.writeString(outside.resolve("secret"), "x");
        Files.createSymbolicLink(root.resolve("topic-0"), outside);
        Files.createSymbolicLink(root.resolve("file"), outside.resolve("secret"));
        Disk disk = new OsDisk(new LogDir(root.toString()));

        for (String path : new String[] {"topic-0/secret", "file"}) {
            DiskFault fault = assertThrows(DiskFault.class,
                    () -> disk.open(new moldau.base.Path(path), Disk.Mode.WRITE));
            assertTrue(fault.getMessage().contains("symbolic link"), fault.getMessage());
        }
        assertThrows(DiskFault.class, () -> disk.list(new moldau.base.Path("topic-0/x")));
        assertThrows(DiskFault.class, () -> disk.list(new moldau.base.Path("topic-0")));
        assertEquals(2, disk.list(moldau.base.Path.ROOT).size());
        assertFalse(disk.isDirectory(new moldau.base.Path("topic-0")));
    }

    @Test
    void anotherNodesLockIsRefusedByName() {
        Disk one = new OsDisk(new LogDir(folder.toString()));
        Disk two = new OsDisk(new LogDir(folder.toString()));
        one.lock();

        DiskFault fault = assertThrows(DiskFault.class, two::lock);

        assertEquals(DiskFault.Kind.LOCKED, fault.kind());
        one.unlock();
        two.lock();
        two.unlock();
    }

    /// A range beyond the end is what a reader holds after the file was truncated.
    @Test
    void askingForAndLoadingARangeLeaveTheFileAsItIs() {
        Disk disk = new OsDisk(new LogDir(folder.toString()));
        try (Disk.File file = disk.open(new moldau.base.Path("file"), Disk.Mode.WRITE)) {
            file.write(0, ByteBuffer.allocate(100_000));
            for (int bytes : new int[] {99_000, 200_000}) {
                Disk.Slice range = file.slice(1_000, bytes);
                range.load();
                boolean isCached = range.isCached();
                range.release();

                // The system may evict a page at any time, so only the range that is not asked about is certain.
                assertTrue(isCached || bytes < file.size());
                assertEquals(100_000, file.size());
            }
        }
    }

    @Test
    void aFullDiskIsToldApart() throws IOException {
        Path full = Path.of("/dev/full");
        if (!Files.exists(full)) return;
        Disk disk = new OsDisk(new LogDir("/dev"));

        try (Disk.File file = disk.open(new moldau.base.Path("full"), Disk.Mode.WRITE)) {
            DiskFault fault =
                    assertThrows(DiskFault.class, () -> file.write(0, ByteBuffer.allocate(10)));
            assertEquals(DiskFault.Kind.FULL, fault.kind());
        }
    }

    @Test
    void allOfAFileSystemIsSyncedAtOnceOnlyWhereLinuxTellsErrors() {
        for (String told : new String[] {"5.8.0-63-generic", "5.10.0", "6.1.0-18-amd64", "10.0"}) {
            assertTrue(SyncFs.tellsErrors(told), told);
        }
        for (String silent : new String[] {"4.18.0-553.el8_10.x86_64", "5.4.0-150-generic", "5.7", "next"}) {
            assertFalse(SyncFs.tellsErrors(silent), silent);
        }
    }

    @Test
    void roomIsSetAsideAndGivenBack() throws Exception {
        Disk disk = new OsDisk(new LogDir(folder.toString()));
        try (Disk.File file = disk.open(new moldau.base.Path("log"), Disk.Mode.CREATE)) {
            file.write(0, ByteBuffer.wrap(new byte[5000]));
            file.sync();
            long before = blocks("log");
            file.reserve(1 << 20);

            assertEquals(5000, file.size());
            long reserved = blocks("log");
            file.release();

            assertEquals(5000, file.size());
            if (reserved > before) assertEquals(before, blocks("log"));
        }
    }

    /// Of 512 bytes; 0 where nothing tells.
    private long blocks(String name) throws Exception {
        if (!System.getProperty("os.name").equals("Linux")) return 0;
        Process stat = new ProcessBuilder("stat", "-c", "%b", folder.resolve(name).toString()).start();
        try (var told = stat.inputReader()) {
            return Long.parseLong(told.readLine());
        }
    }
}
