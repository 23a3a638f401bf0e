package moldau.state.share;

import moldau.state.Machine;

/// The records of a share partition that wait in the log for their time or behind their key, and where the log is
/// to be read next. Only the [UpcomingRecords] are kept one by one, and nothing of this is stored: a new leader reads
/// the unfinished records once and so builds it again.
///
/// ```text
///   start │ read before: the DueIndex and the KeyOrder say when to come back │ never read
///                                                                       frontier
/// ```
///
/// Fetches sweep from the start to the frontier, each going on where the last one stopped, and take turns with
/// fetches that read at the frontier, and with those that take upcoming records. So neither old nor new records starve
/// when members cannot keep up.
final class Backlog {
    /// The [DueIndex] gets one due time for so many offsets in a row.
    static final int STRETCH = 256;

    private final OffsetSet finished;
    private final DueIndex due = new DueIndex();
    private final KeyOrder keys = new KeyOrder();
    private final UpcomingRecords upcoming;
    private long start;
    private long frontier;
    /// The latest time passed to [#advance].
    private long nowMs;
    private long sweepFrom;
    private boolean isFrontiersTurn;
    private boolean isEntriesTurn;
    /// The offset at which the scan that refills [UpcomingRecords] continues; [OffsetSet#NO_MORE] if none is in
    /// progress.
    private long refillFrom = OffsetSet.NO_MORE;

    /// @param finished of the share partition, which keeps it up to date
    Backlog(OffsetSet finished, long start, long nowMs, QueueMemory.Account memory) {
        this.finished = finished;
        this.upcoming = new UpcomingRecords(memory);
        this.start = start;
        this.frontier = start;
        this.nowMs = nowMs;
    }

    KeyOrder keys() {
        return keys;
    }

    UpcomingRecords upcoming() {
        return upcoming;
    }

    long nowMs() {
        return nowMs;
    }

    void advance(long toMs) {
        nowMs = Math.max(nowMs, toMs);
        upcoming.shrink();
        indexDropped();
    }

    boolean hasDueEntry() {
        return upcoming.firstDueMs() <= nowMs;
    }

    /// All records that were indexed are looked for in the log again.
    void dropUpcoming() {
        upcoming.dropAll();
        indexDropped();
    }

    private void indexDropped() {
        upcoming.takeDropped().forEach(this::readAgainAt);
    }

    /// The first offset of the stretch that holds `offset`.
    static long stretchOf(long offset) {
        return offset - offset % STRETCH;
    }

    /// Schedules an offset to be read again at `dueMs`. Its whole stretch is scheduled, which keeps the [DueIndex]
    /// small.
    void readAgainAt(long offset, long dueMs) {
        assert offset < frontier : offset + " >= " + frontier;
        long from = stretchOf(offset);
        due.lower(from, Math.min(frontier, from + STRETCH), dueMs);
    }

    /// The first unfinished offset that has never been read.
    long frontier() {
        return frontier;
    }

    /// Returns the first offset from `from` on that may be due or should be indexed; [OffsetSet#NO_MORE] if there is
    /// none. Records that had no room in [UpcomingRecords] wait for the indexed ones, even if they are due.
    long nextDue(long from) {
        if (upcoming.horizonMs() <= nowMs && !hasDueEntry() && upcoming.openHorizon()) refillFrom = 0;
        return Math.min(due.next(from, Math.min(nowMs, upcoming.horizonMs() - 1), finished), nextToIndex(from));
    }

    private long nextToIndex(long from) {
        if (refillFrom == OffsetSet.NO_MORE) return OffsetSet.NO_MORE;
        // Skip ranges that are scheduled only for their hourly recheck (see Acquisition.WAIT_MS_MAX).
        long byMs = Math.min(nowMs + Acquisition.WAIT_MS_MAX / 2, upcoming.horizonMs() - 1);
        refillFrom = due.next(Math.max(refillFrom, start), byMs, finished);
        return refillFrom >= from ? refillFrom : due.next(from, byMs, finished);
    }

    /// The first offset from `from` on where the next record of a key may be; [OffsetSet#NO_MORE] if there is none.
    long nextSearch(long from) {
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
        indexDropped();
        if (from <= refillFrom && refillFrom < to) refillFrom = to;
        due.coarsen(finished, mayGrow);
    }

    /// Schedules an offset that was read before to be read again at once.
    void scheduleReread(long offset) {
        if (offset < frontier) due.set(offset, offset + 1, nowMs);
    }

    /// Records have been finished, and the share partition begins at `start` now.
    ///
    /// @param isEmpty whether all records that were read are finished
    void movedOn(long start, boolean isEmpty) {
        this.start = start;
        frontier = finished.nextAbsent(Math.max(frontier, start));
        due.removeBelow(start);
        if (isEmpty) upcoming.clear();
        keys.movedOn(from -> finished.nextAbsent(Math.max(from, start)));
    }

    long nextDeadlineMs() {
        return Math.min(due.nextDueMs(nowMs), hasDueEntry() ? Machine.NEVER : upcoming.firstDueMs());
    }

    /// Whether the next fetch is to take upcoming records without a look at the log.
    boolean isEntriesTurn() {
        return isEntriesTurn && hasDueEntry();
    }

    void hadTurn(boolean deliveredFromLog) {
        isEntriesTurn = deliveredFromLog;
    }

    /// Whether the next fetch should read new records first. Successive calls alternate between new and waiting
    /// records.
    boolean takeFrontiersTurn(boolean hasNewRecords) {
        boolean isItsTurn = isFrontiersTurn && hasNewRecords && refillFrom == OffsetSet.NO_MORE;
        isFrontiersTurn = !isItsTurn;
        return isItsTurn;
    }

    /// The offset at which the next scan of waiting records continues.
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

    /// The heap in use, without that of [UpcomingRecords], which is charged separately.
    long heapBytes() {
        return due.heapBytes() + keys.heapBytes();
    }
}
