package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.SMALL;
import static moldau.log.Written.values;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.log.tier.RemoteRun;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A gap of more than 2^31 offsets fits into no batch and no index. Old compacted topics have such gaps.
final class WideGapTest {
    private static final long FAR = 3_000_000_000L;

    /// A host's disk gives its files a time.
    private final SimDisk disk = new Universe(1, Weather.CALM).host("node").disk(new LogDir("/data"));
    private Log log;

    @BeforeEach
    void create() {
        disk.createDirectory(Path.ROOT);
        log = Written.create(disk, SMALL);
    }

    @Test
    void anEmptyLogKeepsItsStartAlsoThroughARecovery() {
        copy(FAR, NOW, "a");
        log.roll(NOW);
        copy(2 * FAR, NOW, "b");
        assertEquals(0, log.startOffset());
        assertEquals(List.of("a", "b"), values(log));

        Written.flush(log);
        Log recovered = Written.reopened(disk, SMALL, OpeningHints.unclean(NOW));
        assertEquals(0, recovered.startOffset());
        assertEquals(List.of("a", "b"), values(recovered));
    }

    @Test
    void theEmptySegmentBeforeAGapExpiresWithTheRecordsBehindIt() {
        long createdMs = log.segments.first().newestMs(log.bench());
        log.settings(SMALL.withRetention(1000, -1));
        copy(FAR, createdMs - 500, "old");
        log.roll(NOW);
        copy(FAR + 1, createdMs, "new");
        log.highWatermark(log.endOffset());
        log.removeOld(createdMs);
        assertEquals(0, log.startOffset());
        log.removeOld(createdMs + 600);
        assertEquals(FAR + 1, log.startOffset());
    }

    @Test
    void aRemoteGapIsPassedInOneRead() {
        RemoteRun run = RemoteRun.gap(0, 1L << 53, 0);
        assertEquals(1L << 53, run.part(0, 1000, true, Long.MAX_VALUE).to());
    }

    @Test
    void theIndexesOfARemoteSegmentEndBeforeTheGap() {
        var indexes = new SegmentIndexes(0, 1 << 20);
        for (long offset : List.of(0L, 1L, FAR)) indexes.note(new Batch().wrap(at(offset, offset, "x".repeat(5000))));
        assertEquals(1, SegmentIndexes.offsetBefore(indexes.times(), 0, Long.MAX_VALUE));
        assertEquals(SegmentIndexes.positionAtOrBefore(indexes.offsets(), 0, 1),
                SegmentIndexes.positionAtOrBefore(indexes.offsets(), 0, FAR));
    }

    private void copy(long offset, long timestampMs, String value) {
        assertInstanceOf(Appended.At.class, log.appendAsFollower(at(offset, timestampMs, value), 0, NOW));
        assertTrue(log.write());
    }

    private static ByteBuffer at(long offset, long timestampMs, String value) {
        return Written.batchAt(timestampMs, Head.DEFAULT.withLeaderEpoch(0), value).putLong(0, offset);
    }
}
