package moldau.log;

import static moldau.log.Written.NOW;
import static moldau.log.Written.SMALL;
import static moldau.log.Written.append;
import static moldau.log.Written.bytes;
import static moldau.log.Written.values;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.Disk;
import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.Test;

/// Records are deleted up to an offset, which need not be the first of a batch.
final class DeletedRecordsTest {
    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, SMALL);

    private void deleteUpTo(long offset) {
        log.highWatermark(log.endOffset());
        log.raiseStart(offset);
    }

    private Log followerFrom(SimDisk on, long start) {
        Log follower = Written.create(on, SMALL);
        follower.truncateFully(start, NOW).run();
        return follower;
    }

    private static void follow(Log follower, Log leader) {
        while (follower.endOffset() < leader.endOffset()) {
            ByteBuffer piece =
                bytes(leader.read(follower.endOffset(), 1, true, leader.endOffset()));
            assertInstanceOf(Appended.At.class, follower.appendAsFollower(piece, 9, NOW));
            follower.write();
            follower.checkInvariants();
        }
    }

    @Test
    void aFollowerThatBeginsWithinABatchTakesItWhole() {
        append(log, "a", "b", "c", "d");
        append(log, "e");
        deleteUpTo(2);
        SimDisk other = Written.disk();
        Log follower = followerFrom(other, 2);

        follow(follower, log);

        assertEquals(2, follower.startOffset());
        assertEquals(List.of("c", "d", "e"), values(follower));
        assertEquals(log.endOfEpoch(0), follower.endOfEpoch(0));
        Written.flush(follower);
        for (boolean clean : new boolean[] {false, true}) {
            OpeningHints hints = new OpeningHints(clean, 2, 2, 5, NOW);
            Log again = Written.reopened(other.copy(), SMALL, hints);
            assertEquals(List.of("c", "d", "e"), values(again));
        }
    }

    @Test
    void aFollowerWithoutRoomBeginsWithinTheBatchLater() {
        append(log, "a", "b", "c", "d");
        deleteUpTo(2);
        SimDisk other = Written.disk();
        Log follower = followerFrom(other, 2);
        ByteBuffer all = bytes(log.read(2, 1000, true, 4));
        other.ills().sizeBytes(other.totalBytes() - other.usableBytes());

        follower.appendAsFollower(all, 9, NOW);
        follower.write();
        follower.checkInvariants();
        assertEquals(2, follower.endOffset());
        other.ills().heal();

        follow(follower, log);
        assertEquals(List.of("c", "d"), values(follower));
    }

    /// What the manual tells whoever has one copy only, and that damaged.
    @Test
    void damageAllOfWhoseRecordsWereDeletedEndsNoLog() {
        for (int harmed : new int[] {8, 11, 16, 30, 65}) {
            for (boolean clean : new boolean[] {false, true}) {
                SimDisk own = Written.disk();
                LogSettings large = SMALL.withSegmentBytes(1 << 20).withIndex(1 << 10, 4096);
                Log single = Written.create(own, large);
                for (int i = 0; i < 9; i++) append(single, "v" + i, "w" + i);
                int size = Written.batch("v0", "w0").remaining();
                single.highWatermark(18);
                single.raiseStart(8);
                Written.close(single);
                own.flipBit(
                    single.directory().child("00000000000000000000.log"), 3L * size + harmed, 1);

                Log again = Written.reopened(own, large, new OpeningHints(clean, 0, 8, 18, NOW));

                assertEquals(18, again.endOffset(), "byte " + harmed + " of a batch");
                assertEquals(8, again.startOffset());
                assertEquals("v4", values(again).getFirst());
                assertEquals(10, values(again).size());
                append(again, "new");
                Log third = Written.reopened(own, large, new OpeningHints(false, 0, 8, 18, NOW));
                assertEquals(11, values(third).size());
            }
        }
    }

    @Test
    void damageInASegmentBeforeTheStartEndsNoLog() {
        for (int i = 0; i < 20; i++) append(log, "v" + i);
        deleteUpTo(15);
        disk.flipBit(log.directory().child("00000000000000000005.log"), 100, 3);

        Log again = Written.reopened(disk, SMALL, new OpeningHints(false, 0, 15, 20, NOW));

        assertEquals(20, again.endOffset());
        assertEquals(List.of("v15", "v16", "v17", "v18", "v19"), values(again));
    }

    @Test
    void damageThatReachesBehindTheStartEndsTheLogAsEver() {
        for (int i = 0; i < 5; i++) append(log, "v" + i, "w" + i);
        deleteUpTo(3);
        disk.flipBit(log.directory().child("00000000000000000000.log"), 150, 3);

        Log again = Written.reopened(disk, SMALL, new OpeningHints(false, 0, 3, 10, NOW));

        assertEquals(3, again.endOffset());
    }

    @Test
    void damageFoundInALogInUseIsPassedOver() {
        Log single = Written.create(Written.disk(), SMALL.withSegmentBytes(1 << 20));
        for (int i = 0; i < 9; i++) append(single, "v" + i, "w" + i);
        int size = Written.batch("v0", "w0").remaining();
        single.highWatermark(18);
        single.bench().disk
            .open(single.directory().child("00000000000000000000.log"), Disk.Mode.WRITE)
            .write(3L * size + 8, ByteBuffer.wrap(new byte[] {0, 7}));
        Inspection found = inspected(single);
        assertEquals(new Damage(0, 3 * size, 6, 8), found.damage());
        single.raiseStart(8);

        Mend mend = single.health().blanking(found.damage());
        assertEquals(Mend.Fit.WHOLE, mend.run());
        assertTrue(single.health().mend(mend));

        assertNull(inspected(single).damage());
        assertEquals(10, values(single).size());
        Disk same = single.bench().disk;
        assertEquals("v4", values(Written.reopened(same, SMALL,
            new OpeningHints(false, 0, 8, 18, NOW))).getFirst());
        // The start was not noted before a kill: what was damaged is not there, and all else is.
        assertEquals(16, values(Written.reopened(same, SMALL,
            new OpeningHints(false, 0, 0, 18, NOW))).size());
    }

    private static Inspection inspected(Log log) {
        Inspection inspection = log.health().inspection(Inspection.Place.START, Integer.MAX_VALUE);
        inspection.run();
        return inspection;
    }
}
