package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.fault.DiskFault;
import moldau.log.OpeningHints.Undelete;

/// The files that a log has lost, or found corrupt. [Health] deals with corrupt batches. On the log's loop.
public final class Losses {
    private static final int NOTES_MAX = 20;

    final LostOffsets givenUp;
    private final Log log;
    /// By their end offsets.
    private final TreeMap<Long, Gap> gaps = new TreeMap<>();
    private final List<Range> lost = new ArrayList<>(0);
    private final List<String> notes = new ArrayList<>(0);
    private boolean hasLostEnd;
    private boolean wasShort;
    /// The high watermark from before the opening, as long as the log is shorter than that; else 0.
    private long formerEnd;
    private boolean needsReopening;
    /// From this offset on, the log was read while batches before it were missing that are back now.
    private long rereadFrom = Long.MAX_VALUE;
    private boolean waitsForRoom;
    private boolean hasBlockedConsumer;
    private boolean hasFailedRead;

    /// Records that are gone for good.
    public record Range(long offset, long endOffset, String cause) {}

    Losses(Log log) {
        this.log = log;
        this.givenUp = new LostOffsets(log);
    }

    void add(Gap gap) {
        gaps.put(gap.endOffset(), gap);
    }

    /// The opening has found all gaps, the end of the log and its producers.
    void opened() {
        givenUp.opened(gaps.values());
    }

    /// @return null if no segment lacks batches
    public Gap firstGap() {
        while (!gaps.isEmpty() && !gaps.firstEntry().getValue().isOpen()) gaps.pollFirstEntry();
        if (!gaps.isEmpty()) return gaps.firstEntry().getValue();
        hasBlockedConsumer = false;
        hasFailedRead = false;
        return null;
    }

    /// @return null if the offset is in no gap
    public Gap gapAt(long offset) {
        return gapEndingAfter(offset) instanceof Gap gap && gap.holds(offset) ? gap : null;
    }

    private Gap gapEndingAfter(long offset) {
        if (gaps.isEmpty()) return null;
        for (Gap each : gaps.tailMap(offset, false).values()) if (each.isOpen()) return each;
        return null;
    }

    /// The first offset from `offset` on that is in no gap, however many segments are missing in a row.
    public long resumesAt(long offset) {
        long next = offset;
        while (gapAt(next) instanceof Gap gap) next = gap.endOffset();
        return next;
    }

    /// The room that filling all gaps would take, as far as the seals tell.
    public long missingBytes() {
        return gaps.values().stream().filter(Gap::isOpen).mapToLong(Gap::missingBytes).sum();
    }

    /// The number of offsets in all gaps.
    public long missingOffsets() {
        return gaps.values().stream().filter(Gap::isOpen).mapToLong(each -> each.endOffset() - each.offset()).sum();
    }

    /// The disk that the gaps would be filled on.
    public Disk disk() {
        return log.bench().disk;
    }

    /// @throws DiskFault of kind ROTTEN if an offset of `[from, to)` is missing
    void requireComplete(long from, long to) {
        if (gapEndingAfter(from) instanceof Gap gap && gap.offset() < to) {
            hasFailedRead = true;
            throw new DiskFault(DiskFault.Kind.ROTTEN, gap + " are missing", null);
        }
    }

    /// The outcome for a producer that has sent a batch again. It is a duplicate only if the original was not lost.
    Appended checkRetry(Appended.Duplicate original) {
        long offset = original.lastOffset();
        if (givenUp.has(offset)) return new Appended.OriginalLost(original.baseOffset(), true);
        if (offset < log.startOffset() || gapAt(offset) == null) return original;
        // The producer waits for the gap as a reader does.
        hasFailedRead = true;
        return new Appended.OriginalLost(original.baseOffset(), false);
    }

    /// Whether the state of the producers may tell of batches or markers that were lost.
    public boolean lacksBatches() {
        return firstGap() != null || !givenUp.isEmpty();
    }

    /// Whether what is known of the producers was read across missing batches that can still come back, or have. No
    /// snapshot is taken of that, so a restart finds the same answer.
    boolean hideProducers() {
        return uncoveredEnd() > 0 || rereadFrom != Long.MAX_VALUE;
    }

    /// The end of the last gap, unless a snapshot remembers its batches; else 0.
    long uncoveredEnd() {
        for (Gap each : gaps.descendingMap().values()) {
            if (each.isOpen()) return isCovered(each) ? 0 : each.endOffset();
        }
        return 0;
    }

    private boolean isCovered(Gap gap) {
        return log.snapshots.floor(Long.MAX_VALUE) >= gap.endOffset();
    }

    /// The batches that came back have producers. Unless a snapshot knew them all along, the state of the producers
    /// and the later indexes of aborted transactions are wrong, and a recovery has to make them anew.
    void foundProducersIn(Gap closed) {
        if (isCovered(closed)) return;
        rereadFrom = Math.min(rereadFrom, closed.endOffset());
        needsReopening = true;
    }

    /// The recovery point for the [Opening] that [#needsReopening] asks for.
    public long trustedEnd() {
        return Math.min(log.recoveryPoint(), rereadFrom);
    }

    /// Whether a gap cannot be filled from another replica. Each replica compacts at its own pace, so the other's range
    /// may have values whose tombstones are gone here, or the reverse. The whole log has to be copied again.
    public boolean hasGapInCompactedLog() {
        return firstGap() != null && (log.settings().compactsLocally() || log.cleanEnd() > log.startOffset()
            || log.purges().endOffset() > log.startOffset());
    }

    /// Whether the repair of the gaps is put off, because it would take too much of the disk.
    public boolean waitsForRoom() {
        return waitsForRoom;
    }

    public void waitsForRoom(boolean waits) {
        waitsForRoom = waits;
    }

    /// A consumer's fetch has failed.
    public void consumerFailedAt(long offset) {
        hasBlockedConsumer |= gapAt(offset) != null;
    }

    /// Whether readers wait for the gaps. Few read from a follower, and a leader that has no room for old segments may
    /// never be asked for them.
    public boolean blocksReaders(boolean isLeader) {
        return isLeader ? !waitsForRoom || hasFailedRead : hasBlockedConsumer;
    }

    /// Compares the log's end with what the checkpoints say about it.
    public void compareEnd(OpeningHints hints) {
        boolean lacksFlushed = log.endOffset() < hints.recoveryPoint();
        formerEnd = log.endOffset() < hints.highWatermark() ? hints.highWatermark() : 0;
        hasLostEnd = switch (hints.undelete()) {
            case NO -> hints.clean() && lacksFlushed;
            // A kept log notes its offsets before it is flushed, so its recovery point can lie far below its end.
            case WITH_FILES -> lacksFlushed || formerEnd > 0;
            case WITHOUT_FILES -> true;
        };
        wasShort = hasLostEnd || lacksFlushed || formerEnd > 0;
        if (hints.undelete() == Undelete.WITHOUT_FILES) note("its files were removed while its topic was deleted");
        if (lacksFlushed) note("it ends at offset " + log.endOffset() + ", and ended at " + hints.recoveryPoint());
    }

    /// Notes a loss of which the checkpoints may be too old to say anything.
    void lacksFlushedEnd(String sign) {
        if (!wasShort) note(sign);
        wasShort = true;
    }

    /// The replica becomes the leader, so committed records that it has not got back by now are lost.
    public void leads() {
        report(log.endOffset(), formerEnd, "they were not on this disk, and new records get their offsets");
        formerEnd = 0;
    }

    /// Whether the log was shorter at its opening than the controller has reason to believe.
    public boolean hasLostEnd() {
        return hasLostEnd;
    }

    /// Whether the log was shorter at its opening than a checkpoint or the journal says, even if a crash explains it.
    public boolean wasShort() {
        return wasShort;
    }

    /// Looks for a transaction index that was found corrupt while the log was open.
    public void checkIndexes() {
        for (int i = 0; i < log.segments.count() && !needsReopening; i++) {
            needsReopening = log.segments.get(i).txnIndex instanceof TxnIndex index && index.isCorrupt();
        }
    }

    /// A job has not found the file of the segment at `base`. That is a loss unless the log itself has removed it.
    public void missed(long base) {
        int i = log.segments.floor(base);
        if (i >= 0 && log.segments.get(i).baseOffset == base) needsReopening = true;
    }

    /// Whether the file with the newest records is still there.
    public boolean hasActiveSegment() {
        return disk().exists(log.segments.active().log.path);
    }

    /// Whether something was found that an [Opening] repairs.
    public boolean needsReopening() {
        return needsReopening;
    }

    /// Notes for retries and for the operator that the records of `[from, to)` are gone for good.
    ///
    /// @throws DiskFault of kind FULL if there is no room for the note
    public void lost(long from, long to, String cause) {
        if (from < to) givenUp.add(from, to);
        report(from, to, cause);
    }

    /// The start is about to rise to `offset`. A leader's start also rises when it gives its first records up, so what
    /// is still missing below that offset may never have been committed.
    void giveUpBefore(long offset) {
        for (Gap each : gaps.values()) {
            long end = Math.min(offset, each.endOffset());
            boolean isMissing = each.isOpen() && each.offset() < end;
            if (isMissing && givenUp.mayBeRetried(each.offset(), end)) givenUp.keep(each.offset(), end);
        }
    }

    private void report(long from, long to, String cause) {
        if (from >= to) return;
        boolean continues = !lost.isEmpty() && lost.getLast().endOffset == from && lost.getLast().cause.equals(cause);
        lost.add(new Range(continues ? lost.removeLast().offset : from, to, cause));
    }

    /// Returns what was lost since the last call.
    public List<Range> takeLost() {
        if (log.endOffset() >= formerEnd) formerEnd = 0;
        if (lost.isEmpty()) return List.of();
        List<Range> taken = List.copyOf(lost);
        lost.clear();
        return taken;
    }

    void note(String finding) {
        if (notes.size() < NOTES_MAX && !notes.contains(finding)) notes.add(finding);
    }

    /// Returns what was found since the last call, for the operator.
    public List<String> takeNotes() {
        if (notes.isEmpty()) return List.of();
        List<String> taken = List.copyOf(notes);
        notes.clear();
        return taken;
    }
}
