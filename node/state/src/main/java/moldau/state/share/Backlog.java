package moldau.state.share;

/// The records of a share partition that wait in the log for their time or behind their key, and where the log is
/// to be read next. Nothing is kept for a single waiting record, and nothing of this is stored: a new leader reads
/// the unfinished records once and so builds it again.
///
/// ```text
///   start │ read before: the DueIndex and the KeyOrder say when to come back │ never read
///                                                                       frontier
/// ```
///
/// Fetches sweep from the start to the frontier, each going on where the last one stopped, and take turns with
/// fetches that read at the frontier. So neither old nor new records starve when members cannot keep up.
final class Backlog {
    private final OffsetSet finished;
    private final DueIndex due = new DueIndex();
    private final KeyOrder keys = new KeyOrder();
    private long frontier;
    /// The latest time that this has been told.
    private long nowMs;
    private long sweepFrom;
    private boolean isFrontiersTurn;

    /// @param finished of the share partition, which keeps it up to date
    Backlog(OffsetSet finished, long start, long nowMs) {
        this.finished = finished;
        this.frontier = start;
        this.nowMs = nowMs;
    }

    KeyOrder keys() {
        return keys;
    }

    long nowMs() {
        return nowMs;
    }

    void advance(long toMs) {
        nowMs = Math.max(nowMs, toMs);
    }

    /// The first unfinished offset that has never been read.
    long frontier() {
        return frontier;
    }

    /// The first offset from `from` on that may be due; [OffsetSet#NO_MORE] if there is none.
    long nextDue(long from) {
        return due.next(from, nowMs, finished);
    }

    /// The first offset from `from` on where the next record of a key may be; [OffsetSet#NO_MORE] if there is none.
    long nextSearch(long from, long start) {
        keys.searched(0, start, frontier);
        for (long next = keys.nextSearch(from); next != OffsetSet.NO_MORE; next = keys.nextSearch(from)) {
            if (!finished.contains(next)) return next;
            keys.searched(next, finished.nextAbsent(next), frontier);
        }
        return OffsetSet.NO_MORE;
    }

    /// All unfinished records from `from` to before `to` have been looked at.
    ///
    /// @param earliestMs when the first of them is due that still waits for its time
    void examined(long from, long to, long earliestMs, boolean mayGrow) {
        assert from <= frontier : from + " > " + frontier;
        frontier = finished.nextAbsent(Math.max(frontier, to));
        keys.read(from, to, frontier);
        due.set(from, to, earliestMs);
        due.coarsen(finished, mayGrow);
    }

    /// Has one offset that was read before looked at again at once.
    void lookAgain(long offset) {
        if (offset < frontier) due.set(offset, offset + 1, nowMs);
    }

    /// Records have been finished, and the share partition begins at `start` now.
    void movedOn(long start) {
        frontier = finished.nextAbsent(Math.max(frontier, start));
        due.removeBelow(start);
        keys.movedOn(from -> finished.nextAbsent(Math.max(from, start)));
    }

    long nextDeadlineMs() {
        return due.nextDueMs(nowMs);
    }

    /// Whether the next fetch is to read new records first. Each call takes a turn.
    boolean takeFrontiersTurn(boolean hasNewRecords) {
        boolean isItsTurn = isFrontiersTurn && hasNewRecords;
        isFrontiersTurn = !isItsTurn;
        return isItsTurn;
    }

    /// Where the sweep goes on.
    long sweepFrom() {
        return sweepFrom;
    }

    void sweptTo(long offset) {
        sweepFrom = offset;
    }

    /// The sweep has come to the frontier and has read what there was to read. The next one begins at the start.
    void sweptAll() {
        sweepFrom = 0;
        isFrontiersTurn = false;
    }

    long heapBytes() {
        return due.heapBytes() + keys.heapBytes();
    }
}
