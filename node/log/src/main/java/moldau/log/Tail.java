package moldau.log;

import java.util.Arrays;

/// Where the newest writes began, so that readers at a log's end find their place without an index.
final class Tail {
    private static final int WRITES_FIRST = 4;
    /// Each producer may have five writes in flight, and readers are behind by those of all.
    private static final int WRITES_MAX = 32;

    private long[] offsets = new long[WRITES_FIRST];
    private int[] positions = new int[WRITES_FIRST];
    private int count;
    private int next;

    void wrote(long offset, int position) {
        // The first arrays grow before the ring wraps around.
        if (next == offsets.length) {
            offsets = Arrays.copyOf(offsets, WRITES_MAX);
            positions = Arrays.copyOf(positions, WRITES_MAX);
        }
        offsets[next] = offset;
        positions[next] = position;
        next = (next + 1) % WRITES_MAX;
        count = Math.min(count + 1, WRITES_MAX);
    }

    /// Position in the active segment of the batch that begins at `offset`; -1 if not known.
    int position(long offset) {
        for (int i = 1; i <= count; i++) {
            int slot = (next - i + WRITES_MAX) % WRITES_MAX;
            if (offsets[slot] == offset) return positions[slot];
        }
        return -1;
    }

    void clear() {
        count = 0;
    }
}
