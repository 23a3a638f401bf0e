package moldau.broker.mirror;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

class TombstoneGuardTest {
    private static final long RETENTION_MS = 1_000;

    /// Returns a batch over the offsets 0 to 9.
    private static ByteBuffer batch(int records) {
        var builder = new BatchBuilder();
        for (int i = 0; i < records; i++) builder.append(1, new byte[] {(byte) i}, new byte[1]);
        return builder.build(Head.DEFAULT, 9);
    }

    private static TombstoneGuard guard(long newestMs, long nowMs) {
        var guard = new TombstoneGuard(0, newestMs, nowMs);
        guard.retention(RETENTION_MS);
        return guard;
    }

    @Test
    void aNewLeaderGoesByTheNewestRecordUnlessItIsInTheFuture() {
        assertTrue(guard(9_500, 10_000).allowsGap(10, 10_000));
        assertFalse(guard(8_000, 10_000).allowsGap(10, 10_000));
        assertFalse(guard(11_000, 10_000).allowsGap(10, 10_000));
    }

    @Test
    void aCopyThatIsAlwaysALittleBehindMissesNothing() {
        TombstoneGuard guard = guard(0, 0);
        for (long ms = 100; ms < 10 * RETENTION_MS; ms += 100) {
            assertTrue(guard.allowsGap(ms + 50, ms), "at " + ms);
            guard.reached(ms, ms + 50, ms);
            guard.retention(RETENTION_MS);
        }
        assertFalse(guard.allowsGap(20_000, 12 * RETENTION_MS));
    }

    @Test
    void aSlowFirstCopyCountsOnlyIfTheSourceStillHasAllOfIt() {
        for (int left : new int[] {5, 4}) {
            TombstoneGuard guard = guard(-1, 0);
            guard.begins(0, 10, 0);
            guard.retention(RETENTION_MS);
            assertFalse(guard.allowsGap(11, 5_000), "the source is written to");
            assertTrue(guard.allowsGap(10, 5_000));
            guard.appended(batch(5), 0, 10);
            assertTrue(guard.recounts(10));

            assertTrue(guard.recount(batch(left)) == (left == 5));
            assertTrue(guard.recounts(10) == (left != 5));
        }
    }
}
