package moldau.log;

import java.nio.ByteBuffer;

/// Sparse index of a segment from offset to position, `<base>.index`.
///
/// ```text
///   0   4  last offset of a batch, less the segment's base offset
///   4   4  position of that batch in the segment
/// ```
///
/// Both rise strictly. Offset 0 at position 0 is implied and never stored. Any entry may be damaged, so whatever
/// needs more than an estimate goes through [SegmentSearch].
final class OffsetIndex {
    static final int ENTRY_BYTES = 8;
    private static final int PAGE_ENTRIES = Workbench.PAGE_BYTES / ENTRY_BYTES;
    /// So many steps narrow a search down to one page in an index of the default maximum size.
    private static final int CACHED_STEPS = 12;

    final Entries entries;
    private final long baseOffset;
    /// For each of the first steps of the latest search, the entry's number and then its relative offset. It is null
    /// until an index of several pages is searched.
    private int[] cachedSteps;

    OffsetIndex(long baseOffset, Handle handle, boolean fresh) {
        this.baseOffset = baseOffset;
        this.entries = new Entries(handle, ENTRY_BYTES, fresh);
    }

    void append(Workbench bench, long lastOffset, int position) {
        assert lastOffset > baseOffset : lastOffset;
        assert position > 0 : position;
        // After a truncation, the new entry takes the number of an old one.
        cachedSteps = null;
        entries.append(bench).putInt((int) (lastOffset - baseOffset)).putInt(position);
    }

    boolean isFull(Workbench bench, int bytesMax) {
        return entries.count(bench) >= Math.max(1, bytesMax / ENTRY_BYTES);
    }

    /// Position of a batch that begins at or before the one of `offset`; 0 if none is known.
    int positionAtOrBefore(Workbench bench, long offset) {
        int i = lastAtOrBefore(bench, offset);
        return i < 0 ? 0 : position(bench, i);
    }

    /// Position of a batch that begins at or after the one of `offset`; `otherwise` if none is known.
    int positionAtOrAfter(Workbench bench, long offset, int otherwise) {
        int i = lastAtOrBefore(bench, offset - 1) + 1;
        return i == entries.count(bench) ? otherwise : position(bench, i);
    }

    /// An offset behind all batches that begin before `position`, and not far behind them; `otherwise` if no
    /// later batch is known.
    long offsetBehind(Workbench bench, int position, long otherwise) {
        int low = 0;
        int high = entries.count(bench);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (position(bench, middle) < position) low = middle + 1;
            else high = middle;
        }
        return low == entries.count(bench) ? otherwise : offset(bench, low) + 1;
    }

    /// Drops entries of batches that end at or after `offset`.
    void truncateTo(Workbench bench, long offset) {
        entries.truncate(bench, lastAtOrBefore(bench, offset - 1) + 1);
    }

    int lastAtOrBefore(Workbench bench, long offset) {
        int low = -1;
        int high = entries.count(bench) - 1;
        for (int step = 0; low < high; step++) {
            int middle = (low + high + 1) >>> 1;
            boolean isCached = step < CACHED_STEPS && high - low > PAGE_ENTRIES;
            if ((isCached ? cachedOffset(bench, step, middle) : offset(bench, middle)) <= offset) low = middle;
            else high = middle - 1;
        }
        return low;
    }

    /// Each of the first steps of a search reads another page. A consumer of a backlog asks for one place several
    /// times and then for one nearby, so its searches begin with the same steps.
    private long cachedOffset(Workbench bench, int step, int i) {
        assert i > 0 : "an unused step has the number 0";
        if (cachedSteps == null) cachedSteps = new int[2 * CACHED_STEPS];
        if (cachedSteps[2 * step] != i) {
            cachedSteps[2 * step + 1] = (int) (offset(bench, i) - baseOffset);
            cachedSteps[2 * step] = i;
        }
        return baseOffset + cachedSteps[2 * step + 1];
    }

    long offset(Workbench bench, int i) {
        ByteBuffer buffer = entries.buffer(bench, i);
        return baseOffset + buffer.getInt(entries.at(i));
    }

    int position(Workbench bench, int i) {
        ByteBuffer buffer = entries.buffer(bench, i);
        return buffer.getInt(entries.at(i) + 4);
    }

    /// Whether the newest entry fits a segment of `segmentBytes` ending before `endOffset`. What an
    /// unclean stop or a power cut left behind mostly fails here, zeros always.
    boolean isPlausible(Workbench bench, long segmentBytes, long endOffset) {
        if (bench.reading(entries.handle).size() % ENTRY_BYTES != 0) return false;
        int count = entries.count(bench);
        if (count == 0) return true;
        int position = position(bench, count - 1);
        long offset = offset(bench, count - 1);
        return position > 0 && position < segmentBytes && offset > baseOffset && offset < endOffset;
    }
}
