package moldau.state.share;

import moldau.state.Machine;

/// When each range of a log is worth reading again: the earliest time at which one of its waiting records is due.
///
/// The times themselves stay in the log. So the index may be as coarse as memory demands: a range that is read too
/// early costs a read, and delivers nothing early.
final class DueIndex {
    private static final int RANGES_MIN = 64;
    private static final int RANGES_MAX = 4_096;
    /// One more range is allowed for so many unfinished records.
    private static final int RECORDS_PER_RANGE = 64;

    private final StepFunction dueMs = new StepFunction(Machine.NEVER);

    /// Of the records from `from` to before `to`, none is due before `earliestMs`.
    void set(long from, long to, long earliestMs) {
        dueMs.fill(from, to, earliestMs);
    }

    /// One more record from `from` to before `to` is due at `atMs`.
    void lower(long from, long to, long atMs) {
        int first = dueMs.split(from);
        int behind = dueMs.split(to);
        for (int step = first; step < behind; step++) dueMs.value(step, Math.min(atMs, dueMs.value(step)));
        dueMs.join(first, behind);
    }

    void removeBelow(long offset) {
        dueMs.clearBefore(offset);
    }

    /// The first unfinished offset from `from` on in a range that is due by `byMs`; [OffsetSet#NO_MORE] for none.
    long next(long from, long byMs, OffsetSet finished) {
        for (int step = Math.max(0, dueMs.stepAt(from)); step + 1 < dueMs.size(); step++) {
            if (dueMs.value(step) > byMs) continue;
            long unfinished = finished.nextAbsent(Math.max(from, dueMs.position(step)));
            if (unfinished < dueMs.position(step + 1)) return unfinished;
        }
        return OffsetSet.NO_MORE;
    }

    /// When the next range becomes due that is not due at `nowMs`.
    long nextDueMs(long nowMs) {
        long next = Machine.NEVER;
        for (int step = 0; step < dueMs.size(); step++) {
            if (dueMs.value(step) > nowMs) next = Math.min(next, dueMs.value(step));
        }
        return next;
    }

    /// Halves the number of ranges if there are too many. Reading a range costs what is unfinished in it, so
    /// neighbours are joined until each range has about the same number of unfinished records.
    void coarsen(OffsetSet finished, boolean mayGrow) {
        if (dueMs.size() <= RANGES_MIN) return;
        int last = dueMs.size() - 1;
        long unfinished = unfinished(0, last, finished);
        long rangesMax = mayGrow ? Math.clamp(unfinished / RECORDS_PER_RANGE, RANGES_MIN, RANGES_MAX) : RANGES_MIN;
        if (dueMs.size() <= rangesMax) return;
        long recordsMin = Math.max(1, 2 * unfinished / rangesMax);
        for (int first = 0, behind; first < last; first = behind) {
            long earliestMs = Machine.NEVER;
            long records = 0;
            for (behind = first; behind < last && records < recordsMin; behind++) {
                long more = unfinished(behind, behind + 1, finished);
                if (more > 0) earliestMs = Math.min(earliestMs, dueMs.value(behind));
                records += more;
            }
            for (int step = first; step < behind; step++) dueMs.value(step, earliestMs);
        }
        dueMs.join(0, last);
    }

    private long unfinished(int firstStep, int behindStep, OffsetSet finished) {
        long from = dueMs.position(firstStep);
        long to = dueMs.position(behindStep);
        return to - from - finished.count(from, to);
    }

    long heapBytes() {
        return dueMs.heapBytes();
    }
}
