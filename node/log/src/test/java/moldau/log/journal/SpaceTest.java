package moldau.log.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.Chance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpaceTest {
    private static final int FILE_BYTES = 64 * Block.PAGE_BYTES;

    private final Space space = new Space(FILE_BYTES);

    private record Bytes(Disk.File file, long position, int bytes) implements Disk.Slice {
        @Override
        public void release() {}
    }

    private int makeFiles() {
        int made = 0;
        for (int number; (number = space.beginFile()) >= 0; made++) space.endFile(number, true);
        return made;
    }

    @Test
    void twoWritersNeverShareAFile() {
        assertEquals(2, makeFiles());

        assertNotSame(space.take(1), space.take(1));
        assertNull(space.take(1));
    }

    @Test
    void aDiskWithoutRoomIsAskedAgainOnlyAfterManyRefusals() {
        assertEquals(0, space.beginFile());
        space.endFile(0, false);

        space.refused(1_023);
        assertEquals(-1, space.beginFile());
        space.refused(1);
        assertEquals(0, space.beginFile());
    }

    /// A new file takes as long as ten blocks do.
    @ParameterizedTest
    @ValueSource(ints = {20, 240})
    void filesAreReplacedBeforeTheyExpire(int segments) {
        List<Key> keys = IntStream.range(0, segments).mapToObj(i -> new Key(new Path(i + ".log"), i)).toList();
        makeFiles();
        int making = -1;
        int deleted = 0;
        for (int block = 0; block < 20_000; block++) {
            Space.Slot slot = space.take(1);
            assertNotNull(slot, "block " + block);
            Entry entry = new Entry(keys.get(block % segments), new Bytes(null, 0, 200), 0);
            space.wrote(slot, Block.PAGE_BYTES, List.of(entry));
            if (block % 1_000 == 999) space.tick();
            if (block % 10 == 0) {
                if (making >= 0) space.endFile(making, true);
                making = space.beginFile();
            }
            if (space.beginBatch() != null) space.endBatch();
            for (int number; (number = space.beginDeletion()) >= 0; deleted++) space.endDeletion(number);
        }
        assertTrue(deleted >= 8, deleted + " files were deleted");
    }

    /// A batch takes as long as some blocks do. It covers only the entries that were written before it began.
    @ParameterizedTest
    @ValueSource(ints = {1, 100, 3_000})
    void noEntryIsOverwrittenBeforeItsSegmentIsSyncedAndNoneIsRefused(int segments) {
        var chance = new Chance(segments, "space", 0);
        List<Key> keys = IntStream.range(0, segments).mapToObj(i -> new Key(new Path(i + ".log"), i)).toList();
        Map<Key, Integer> syncedBefore = new HashMap<>();
        Map<List<Integer>, Map<Key, Integer>> pages = new HashMap<>();
        Set<Integer> files = new HashSet<>();
        List<Key> batch = null;
        int batchBegan = 0;
        for (int block = 0; block < 20_000; block++) {
            makeFiles();
            Space.Slot slot = space.take(1);
            assertNotNull(slot, "block " + block);
            files.add(slot.number);
            Key key = keys.get(chance.below(segments));
            var before = pages.put(List.of(slot.number, slot.position()), Map.of(key, block));
            if (before != null) before.forEach((of, at) -> assertTrue(at < syncedBefore.getOrDefault(of, 0)));
            space.wrote(slot, Block.PAGE_BYTES, List.of(new Entry(key, new Bytes(null, 0, 200), 0)));
            if (batch != null && chance.below(8) == 0) {
                for (Key each : batch) syncedBefore.put(each, batchBegan);
                space.endBatch();
                batch = null;
            }
            if (batch == null) {
                batch = space.beginBatch();
                batchBegan = block + 1;
            }
        }
        assertTrue(files.size() <= (segments <= 100 ? 8 : Space.FILES_MAX), files.size() + " files");
    }
}
