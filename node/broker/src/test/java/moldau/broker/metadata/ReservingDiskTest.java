package moldau.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.Random;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.Test;

class ReservingDiskTest {
    private static final int RESERVE_BYTES = 200_000;
    private static final Path PARTITION = new Path("partition");

    private final SimDisk shared = new SimDisk(new LogDir("d"));

    private void fill() {
        try (Disk.File file = shared.open(PARTITION, Disk.Mode.WRITE)) {
            file.write(file.size(), ByteBuffer.allocate((int) shared.usableBytes()));
        }
    }

    private long reserved() {
        try (Disk.File file = shared.open(ReservingDisk.RESERVE, Disk.Mode.READ)) {
            return file.size();
        }
    }

    @Test
    void metadataIsWrittenOnAFullDiskUntilTheReserveIsUsedUpAndTheReserveGrowsBack() {
        shared.ills().sizeBytes(20 * RESERVE_BYTES);
        ReservingDisk.of(shared, Long.MAX_VALUE);
        assertEquals(RESERVE_BYTES, reserved());
        fill();
        var bytes = new byte[10_000];
        new Random(1).nextBytes(bytes);

        try (Disk.File log = ReservingDisk.of(shared, RESERVE_BYTES).open(new Path("log"), Disk.Mode.CREATE)) {
            for (int at = 0; at < bytes.length; at += 1_000) {
                ByteBuffer piece = ByteBuffer.wrap(bytes, at, 1_000);
                log.write(at, piece);
                assertFalse(piece.hasRemaining());
                fill();
            }
            ByteBuffer read = ByteBuffer.allocate(bytes.length);
            log.read(0, read);
            assertEquals(ByteBuffer.wrap(bytes), read.flip());
            assertEquals(DiskFault.Kind.FULL, assertThrows(DiskFault.class,
                    () -> log.write(bytes.length, ByteBuffer.allocate(RESERVE_BYTES))).kind());

            shared.delete(PARTITION);
            log.sync();
            assertEquals(RESERVE_BYTES, reserved());
        }
    }
}
