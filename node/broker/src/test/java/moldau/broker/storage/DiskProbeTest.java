package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.IntToLongFunction;
import moldau.base.Clock;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DiskProbeTest {
    private static final long MILLI = 1_000_000L;

    private final SimDisk disk = new SimDisk(new LogDir("/a"));
    private long nowNanos;
    private int flushes;
    private final DiskProbe probe = new DiskProbe(new Clock() {
        @Override
        public long nowNanos() {
            return nowNanos;
        }

        @Override
        public long wallMs() {
            return nowMs();
        }
    });

    DiskProbeTest() {
        disk.createDirectory(Path.ROOT);
        flushesTake(_ -> 3);
    }

    /// @param ms by the number of the flush, from 0 on
    private void flushesTake(IntToLongFunction ms) {
        disk.ills().failsSync(_ -> {
            nowNanos += ms.applyAsLong(flushes++) * MILLI;
            return false;
        });
    }

    @AfterEach
    void nothingIsLeftBehind() {
        assertEquals(List.of(), disk.list(Path.ROOT));
    }

    @Test
    void theResultIsTheMedianFlush() {
        flushesTake(number -> number == 0 ? 90 : number % 3 == 0 ? 20 : number % 3 == 1 ? 1 : 3);

        assertEquals(new DiskProbe.Result(3 * MILLI, null), probe.measure(disk));
    }

    @Test
    void aVerySlowDiskGetsOnlyTwoFlushes() {
        flushesTake(_ -> 700);

        assertEquals(new DiskProbe.Result(700 * MILLI, null), probe.measure(disk));
        assertEquals(2, flushes);
    }

    @Test
    void aDiskRestsBetweenMeasurements() {
        probe.measure(disk);
        flushesTake(_ -> 7);

        assertEquals(3 * MILLI, probe.measure(disk).medianNanos());
        nowNanos += 5_000 * MILLI;
        assertEquals(7 * MILLI, probe.measure(disk).medianNanos());
    }

    @Test
    void aNearlyFullDiskIsNotWritten() {
        disk.ills().sizeBytes(9_000_000).failsWrites(true);

        assertEquals(new DiskProbe.Result(-1, "the disk is nearly full, with 9.0 MB free"), probe.measure(disk));
    }

    @Test
    void aFailedFlushIsReported() {
        disk.ills().failsSync(_ -> true);

        DiskProbe.Result result = probe.measure(disk);

        assertEquals(-1, result.medianNanos());
        assertTrue(result.failure().contains(DiskProbe.FILE.name()), result::failure);
    }
}
