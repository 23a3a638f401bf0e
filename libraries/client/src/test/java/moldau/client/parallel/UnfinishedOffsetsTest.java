package moldau.client.parallel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import moldau.client.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class UnfinishedOffsetsTest {
    private static final UnfinishedOffsets SOME = new UnfinishedOffsets(new TreeSet<>(List.of(7L, 9L, 300L)), 1000);

    /// Groups keep these texts over upgrades.
    @Test
    void theTextOfACommitStays() {
        var commit = new OffsetAndMetadata(7, "parallel1:M+I3EQAAAAMAAAAAAAAD4QgDFAE");
        assertEquals(commit, SOME.toCommit(4096));
        assertEquals(SOME, UnfinishedOffsets.of(commit));
    }

    @Test
    void whatFitsComesBackAndWhatDoesNotIsCutAtTheTop() {
        var random = new Random(1);
        for (int round = 0; round < 1000; round++) {
            var offsets = new TreeSet<Long>();
            long first = random.nextLong(1L << 60);
            long span = 1L << random.nextInt(1, 50);
            for (int left = random.nextInt(1, 100); left > 0; left--) offsets.add(first + random.nextLong(span));
            var all = new UnfinishedOffsets(offsets, first + span + 1);
            int limit = random.nextInt(500);
            OffsetAndMetadata commit = all.toCommit(limit);
            UnfinishedOffsets told = UnfinishedOffsets.of(commit);
            assertTrue(commit.metadata().length() <= limit);
            assertEquals(offsets.first(), commit.offset());
            assertEquals(offsets.headSet(told.end()), told.offsets());
            assertTrue(told.end() <= all.end());
            if (UnfinishedOffsets.fits(offsets.size(), all.end() - offsets.first(), limit)) assertEquals(all, told);
        }
    }

    @Test
    void theRoomIsWhatTheManualSays() {
        assertTrue(UnfinishedOffsets.fits(24_000, 24_000, 4096 - UnfinishedOffsets.EPOCH_CHARS));
        assertTrue(UnfinishedOffsets.fits(2200, 1_000_000, 4096 - UnfinishedOffsets.EPOCH_CHARS));
        assertTrue(UnfinishedOffsets.fits(1100, 1_000_000_000, 4096 - UnfinishedOffsets.EPOCH_CHARS));
        assertFalse(UnfinishedOffsets.fits(25_000, 25_000, 4096));
    }

    @Test
    void foreignDamagedOrMovedMetadataTellsOfNothingDone() {
        String text = SOME.toCommit(4096).metadata();
        var nothing = new UnfinishedOffsets(new TreeSet<>(), 7);
        for (String each : List.of("", "host-17", "parallel1:", "parallel1:ü?", text.substring(0, text.length() - 2),
                text.substring(0, 20) + "z" + text.substring(21))) {
            assertEquals(nothing, UnfinishedOffsets.of(new OffsetAndMetadata(7, each)), each);
        }
        assertEquals(new UnfinishedOffsets(new TreeSet<>(), 3), UnfinishedOffsets.of(new OffsetAndMetadata(3, text)));
    }
}
