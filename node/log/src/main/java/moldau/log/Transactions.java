package moldau.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Transactions of one log that hold back the last stable offset: open ones, and ended ones whose
/// marker is not yet below the high watermark. Sorted by first offset.
final class Transactions {
    private static final long OPEN = -1;

    private long[] starts = new long[2];
    /// Offset of the marker, or [#OPEN].
    private long[] ends = new long[2];
    private Producer[] owners = new Producer[2];
    private int count;

    record Ended(long firstOffset, long markerOffset) {}

    int count() {
        return count;
    }

    void open(Producer owner) {
        add(owner.transactionStart, OPEN, owner);
    }

    /// Takes over those of `other` that have ended, of which a snapshot says nothing.
    void addEnded(Transactions other) {
        other.ended().forEach(this::add);
    }

    List<Ended> ended() {
        var ended = new ArrayList<Ended>(0);
        for (int i = 0; i < count; i++) if (ends[i] != OPEN) ended.add(new Ended(starts[i], ends[i]));
        return ended;
    }

    /// Nobody asks for the owner of a transaction that has ended.
    void add(Ended ended) {
        add(ended.firstOffset, ended.markerOffset, null);
    }

    private void add(long start, long end, Producer owner) {
        int at = count;
        while (at > 0 && starts[at - 1] > start) at--;
        if (at > 0 && starts[at - 1] == start) return;
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
            owners = Arrays.copyOf(owners, 2 * count);
        }
        System.arraycopy(starts, at, starts, at + 1, count - at);
        System.arraycopy(ends, at, ends, at + 1, count - at);
        System.arraycopy(owners, at, owners, at + 1, count - at);
        starts[at] = start;
        ends[at] = end;
        owners[at] = owner;
        count++;
    }

    /// The producers whose transactions are open, the oldest transaction first.
    List<Producer> owners() {
        var open = new ArrayList<Producer>();
        for (int i = 0; i < count; i++) if (ends[i] == OPEN) open.add(owners[i]);
        return open;
    }

    void replace(Producer owner, Producer copy) {
        for (int i = 0; i < count; i++) if (owners[i] == owner) owners[i] = copy;
    }

    /// Ends the transaction that began at `start` with the marker at `end`.
    ///
    /// @param passedBefore open transactions whose records are all below it do not count for the result
    /// @return the last stable offset as it will be once the marker is committed
    long end(long start, long end, long passedBefore) {
        long stable = end + 1;
        for (int i = count - 1; i >= 0; i--) {
            if (starts[i] == start) ends[i] = end;
            else if (ends[i] == OPEN && !owners[i].isBelow(passedBefore)) stable = starts[i];
        }
        return stable;
    }

    /// Forgets ended transactions whose marker is below `highWatermark`.
    void committed(long highWatermark) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (ends[i] == OPEN || ends[i] >= highWatermark) move(i, kept++);
        }
        count = kept;
    }

    /// Forgets all that is open, and what ended at `endOffset` or later.
    void revert(long endOffset) {
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (ends[i] != OPEN && ends[i] < endOffset) move(i, kept++);
        }
        count = kept;
    }

    private void move(int from, int to) {
        starts[to] = starts[from];
        ends[to] = ends[from];
        owners[to] = owners[from];
    }

    void clear() {
        count = 0;
    }

    /// First offset of the oldest; `Long.MAX_VALUE` if there is none.
    long firstUnstable() {
        return count == 0 ? Long.MAX_VALUE : starts[0];
    }

    /// As [#firstUnstable], without the open transactions whose records are all below `offset`.
    long firstUnstableWithRecordsFrom(long offset) {
        for (int i = 0; i < count; i++) {
            if (ends[i] != OPEN || !owners[i].isBelow(offset)) return starts[i];
        }
        return Long.MAX_VALUE;
    }
}
