package moldau.log;

import static moldau.log.Written.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// I6: damage to an offset index or a time index changes no fetch, no search by time and no retention.
@Tag("long")
final class DamagedIndexTest {
    private static final LogSettings SETTINGS =
        Written.SMALL.withSegmentBytes(1 << 20).withIndex(1 << 10, 100).withRetention(1000, -1);
    /// Out of order and with repeats, so that a wrong offset can name a batch with the right timestamp.
    private static final int[] TIMES = {1, 2, 4, 8, 12, 16, 4, 8, 40, 3, 5, 6, 12, 16};
    private static final int NEWEST = 8;

    private final SimDisk intact = Written.disk();

    /// A segment that Apache Kafka has closed has no seal.
    enum State { ACTIVE, SEALED, UNSEALED }

    @ParameterizedTest
    @EnumSource
    void anyBitMayFlipAndAnyEndMayBeMissing(State state) {
        Path directory = write(state);
        for (String suffix : new String[] {SegmentFiles.INDEX, SegmentFiles.TIME_INDEX}) {
            Path path = SegmentFiles.path(directory, 0, suffix);
            ByteBuffer bytes = SmallFile.bytes(intact, path);
            for (int bit = 0; bit < 8 * bytes.remaining(); bit++) {
                SimDisk disk = intact.copy();
                disk.spoil(path, bit / 8, new byte[] {(byte) (bytes.get(bit / 8) ^ 1 << bit % 8)});
                check(disk, "bit " + bit + " of " + path);
            }
            for (int size = 0; size < bytes.remaining(); size += 4) {
                SimDisk disk = intact.copy();
                try (Disk.File file = disk.open(path, Disk.Mode.WRITE)) {
                    file.truncate(size);
                }
                check(disk, size + " bytes of " + path);
            }
        }
    }

    @Test
    void theEmptiedIndexOfALargeSegmentIsRebuilt() {
        Log log = Written.create(intact, SETTINGS.withSegmentBytes(8 << 20));
        for (int i = 0; i < 50; i++) Written.append(log, "x".repeat(100_000));
        log.roll(NOW);
        Written.close(log);
        Path index = log.segments.first().path(SegmentFiles.INDEX);
        ByteBuffer whole = SmallFile.bytes(intact, index);
        intact.open(index, Disk.Mode.CREATE).close();

        Written.reopened(intact, log.settings(), new OpeningHints(true, 50, 0, 50, NOW));

        assertEquals(whole, SmallFile.bytes(intact, index));
    }

    private Path write(State state) {
        Log log = Written.create(intact, SETTINGS);
        for (int each : TIMES) Written.append(log, Written.batchAt(NOW + each, Head.DEFAULT, "event"));
        if (state != State.ACTIVE) log.roll(NOW);
        if (state == State.UNSEALED) log.segments.first().unseal(log.bench());
        Written.close(log);
        return log.directory();
    }

    private static void check(SimDisk disk, String damage) {
        int end = TIMES.length;
        Log log = Written.reopened(disk, SETTINGS, new OpeningHints(true, end, 0, end, NOW));
        for (int offset = 0; offset < end; offset++) {
            assertEquals(offset, Written.bytes(log.read(offset, 1, true, end)).getLong(0), damage);
        }
        for (int time : new int[] {3, 5, 13, 17, 41}) {
            int expected = IntStream.range(0, end).filter(i -> TIMES[i] >= time).findFirst().orElse(-1);
            assertEquals(expected, log.searchTime(NOW + time, end).run().offset(), damage);
        }
        assertEquals(NEWEST, log.searchMaxTimestamp(end).run().offset(), damage);
        assertNull(log.removeOld(NOW + TIMES[NEWEST] + 1000), damage);
        log.removeOld(NOW + TIMES[NEWEST] + 1001);
        assertEquals(end, log.startOffset(), damage);
    }
}
