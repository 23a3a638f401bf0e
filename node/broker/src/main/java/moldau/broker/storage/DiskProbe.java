package moldau.broker.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Amounts;
import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// Measures how long the disk of a log directory takes for a flush, whether or not clients write to it. It overwrites
/// and syncs one block of a file of its own, which is the least that a write can wait for.
public final class DiskProbe {
    /// The file keeps its name while it is measured, because btrfs skips the fsync of a deleted file.
    static final Path FILE = new Path("moldau-probe");

    private static final int BLOCK_BYTES = 4096;
    private static final int FLUSHES_MAX = 15;
    private static final long DURATION_NANOS_MAX = 500_000_000L;
    /// A result is repeated for this long, so that requests cannot keep a disk busy.
    private static final long REST_NANOS = 5_000_000_000L;
    /// A disk is nearly full if it has less room than this, or than a hundredth of its size.
    private static final long FREE_BYTES_MIN = 16 << 20;

    /// @param medianNanos -1 after a failure
    /// @param failure why nothing was measured, as a clause; null if all went well
    public record Result(long medianNanos, String failure) {
        private static Result failed(String why) {
            return new Result(-1, why);
        }
    }

    private record Earlier(Result result, long endedNanos) {}

    private final Clock clock;
    private final Map<LogDir, Earlier> earlier = new ConcurrentHashMap<>();

    public DiskProbe(Clock clock) {
        this.clock = clock;
    }

    /// Deletes the file of a measurement that the end of the process has interrupted. Blocks.
    public static void cleanUp(Disk disk) {
        disk.delete(FILE);
    }

    /// Blocks, and must not run twice at once for one disk. A fault is only reported, because it has harmed no log.
    public Result measure(Disk disk) {
        if (earlier.get(disk.dir()) instanceof Earlier it && clock.nowNanos() - it.endedNanos < REST_NANOS) {
            return it.result;
        }
        Result result;
        try {
            result = measureIfRoomy(disk);
        } catch (DiskFault fault) {
            result = Result.failed(fault.getMessage());
        }
        earlier.put(disk.dir(), new Earlier(result, clock.nowNanos()));
        return result;
    }

    private Result measureIfRoomy(Disk disk) {
        long freeBytes = disk.usableBytes();
        if (freeBytes < Math.max(FREE_BYTES_MIN, disk.totalBytes() / 100)) {
            return Result.failed("the disk is nearly full, with " + Amounts.size(freeBytes) + " free");
        }
        try (Disk.File file = disk.open(FILE, Disk.Mode.CREATE)) {
            return new Result(medianNanos(file), null);
        } finally {
            cleanUp(disk);
        }
    }

    private long medianNanos(Disk.File file) {
        long beganNanos = clock.nowNanos();
        // The first flush does not count, because it also stores the new file.
        flushNanos(file, 0);
        long[] nanos = new long[FLUSHES_MAX];
        int count = 0;
        do {
            nanos[count] = flushNanos(file, count + 1);
            count++;
        } while (count < FLUSHES_MAX && clock.nowNanos() - beganNanos < DURATION_NANOS_MAX);
        Arrays.sort(nanos, 0, count);
        return nanos[count / 2];
    }

    /// The bytes differ in each round, because some storage skips a block that is unchanged or has only zeros.
    private long flushNanos(Disk.File file, int round) {
        byte[] block = new byte[BLOCK_BYTES];
        Arrays.fill(block, (byte) (round + 1));
        file.write(0, ByteBuffer.wrap(block));
        long beganNanos = clock.nowNanos();
        file.sync();
        return clock.nowNanos() - beganNanos;
    }
}
