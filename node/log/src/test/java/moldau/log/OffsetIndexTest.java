package moldau.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.base.sim.SimDisk;
import org.junit.jupiter.api.Test;

/// Searches in an index of many pages, whose first steps are cached.
final class OffsetIndexTest {
    private static final int ENTRIES = 10_000;

    private final SimDisk disk = Written.disk();
    private final Log log = Written.create(disk, Written.SMALL);
    private final Workbench bench = log.bench();
    private final OffsetIndex index = log.segments.first().index;

    private void fill(int offsetsPerEntry) {
        for (int i = 1; i <= ENTRIES; i++) index.append(bench, (long) i * offsetsPerEntry, i);
    }

    @Test
    void findsEveryEntryInAnyOrder() {
        fill(3);
        for (int stride : new int[] {1, 7919}) {
            for (int i = 0; i < ENTRIES; i++) {
                int entry = i * stride % ENTRIES;
                assertEquals(entry, index.positionAtOrBefore(bench, 3L * entry + i % 3));
            }
        }
    }

    @Test
    void forgetsTheEntriesThatATruncationHasRemoved() {
        fill(3);
        assertEquals(7000, index.positionAtOrBefore(bench, 21_000));

        index.truncateTo(bench, 0);
        fill(7);

        assertEquals(3000, index.positionAtOrBefore(bench, 21_000));
    }

    @Test
    void aSearchNearTheLatestReadsNoDistantPage() {
        fill(3);
        assertEquals(100, index.positionAtOrBefore(bench, 300));

        int intactBytes = 2 * Workbench.PAGE_BYTES;
        disk.spoil(index.entries.handle.path, intactBytes, new byte[ENTRIES / 2 * OffsetIndex.ENTRY_BYTES]);

        assertEquals(200, index.positionAtOrBefore(bench, 600));
    }
}
