package moldau.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.fault.DiskFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryDiskTest {
    private static final moldau.base.Path FOLDER = new moldau.base.Path("a");
    private final MemoryDisk disk = new MemoryDisk(new LogDir("/m"), () -> 7);

    @Test
    void aFileHoldsWhatARealOneWould(@TempDir Path folder) throws IOException {
        var random = new Random(1);
        Disk.File file = disk.open(FOLDER, Disk.Mode.WRITE);
        try (var real = new RandomAccessFile(folder.resolve("real").toFile(), "rw")) {
            for (int step = 0; step < 300; step++) {
                int at = random.nextInt(8) * 8192 + random.nextInt(3) * random.nextInt(4096);
                byte[] bytes = new byte[1 + random.nextInt(20_000)];
                random.nextBytes(bytes);
                if (random.nextBoolean()) {
                    file.write(at, ByteBuffer.wrap(bytes));
                    real.seek(at);
                    real.write(bytes);
                } else {
                    file.truncate(at);
                    file.extend(at);
                    real.setLength(at);
                }
                var all = ByteBuffer.allocate(100_000);
                assertEquals(real.length(), file.read(0, all));
                assertEquals(ByteBuffer.wrap(Files.readAllBytes(folder.resolve("real"))), all.flip());
            }
        }
        disk.delete(FOLDER);
        assertEquals(disk.totalBytes(), disk.usableBytes());
    }

    @Test
    void aDirectoryIsRenamedWithAllInIt() {
        var other = new moldau.base.Path("b");
        assertEquals(DiskFault.Kind.MISSING,
                assertThrows(DiskFault.class, () -> disk.open(FOLDER.child("x"), Disk.Mode.WRITE)).kind());
        disk.createDirectory(FOLDER);
        disk.open(FOLDER.child("x"), Disk.Mode.WRITE).write(0, ByteBuffer.allocate(3));
        assertThrows(DiskFault.class, () -> disk.delete(FOLDER));
        disk.rename(FOLDER, other);
        assertEquals(List.of(other), disk.list(moldau.base.Path.ROOT));
        assertEquals(3, disk.open(other.child("x"), Disk.Mode.READ).size());
    }
}
