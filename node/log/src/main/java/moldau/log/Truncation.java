package moldau.log;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// Cuts a log's end off, or all of it: what a follower has that its leader has not.
final class Truncation {
    private final Log log;
    private final Workbench bench;
    private final Segments segments;
    private final List<Path> files = new ArrayList<>(0);

    /// Where a segment is cut: before the batch that holds an offset.
    ///
    /// @param end the log's end offset afterwards
    record Point(int position, long end) {
        static Point of(Segment segment, Workbench bench, long offset) {
            int bytes = segment.size(bench);
            try {
                int position = segment.find(bench, offset, bytes);
                long end = position == bytes ? offset : Math.min(offset, bench.scan.batch().baseOffset());
                return new Point(position, end);
            } catch (DiskFault fault) {
                if (fault.kind() != DiskFault.Kind.ROTTEN) throw fault;
                // A log that is damaged where it has to be cut can be trusted no more.
                throw new DiskFault(DiskFault.Kind.BROKEN, fault.getMessage(), fault);
            }
        }
    }

    Truncation(Log log) {
        log.tip.throwIfFailed();
        assert log.tip.isIdle();
        this.log = log;
        this.bench = log.bench();
        this.segments = log.segments;
    }

    /// As [Log#truncationRead].
    LogRead read(long wanted) {
        long offset = beforeGap(wanted);
        boolean leavesPart = offset < log.endOffset() && offset >= segments.first().baseOffset;
        // Corruption at the cut fails the directory, and the next recovery has to find it.
        if (leavesPart) log.resumePoints().revokeAbove(offset);
        return leavesPart && plan(offset) == null ? new TruncationPlan(log, offset) : null;
    }

    /// As [Log#shortenTowards].
    List<Path> towards(long offset) {
        int kept = segments.count() - Segments.RETIRED_PER_TURN;
        if (kept <= 0 || segments.get(kept).baseOffset <= offset) return files;
        long end = segments.get(kept).baseOffset;
        if (end >= log.startOffset()) {
            log.epochs.truncateEnd(end);
            dropAfter(end);
            cutActive(new Point(0, end));
        } else {
            // Deleted records leave from the front, so that the start offset does not fall.
            Retention.retireFirst(log, Math.min(kept, Segments.RETIRED_PER_TURN), files);
        }
        return files;
    }

    /// Cuts from the batch that holds `wanted` on.
    ///
    /// @return files to be deleted later, often none
    List<Path> to(long wanted, long nowMs) {
        long offset = beforeGap(wanted);
        log.epochs.truncateEnd(offset);
        if (offset >= log.endOffset()) return files;
        if (offset < segments.first().baseOffset) return fully(offset, nowMs);
        TruncationPlan plan = plan(offset);
        dropAfter(offset);
        if (plan != null) segments.active().takeMaxTimestamp(plan.rest());
        cutActive(Point.of(segments.active(), bench, offset));
        if (plan != null) log.knownProducers().found(plan.producers());
        else log.knownProducers().reload();
        return files;
    }

    /// The active segment can have no gap, so the cut takes all of a segment that has one.
    private long beforeGap(long offset) {
        Segment holder = segments.get(Math.max(0, segments.floor(offset)));
        return holder.isLost() ? Math.min(offset, holder.baseOffset) : offset;
    }

    /// @return null unless one was read for this offset, and still holds
    private TruncationPlan plan(long offset) {
        return log.truncationPlan != null && log.truncationPlan.isFor(offset) ? log.truncationPlan : null;
    }

    private void dropAfter(long offset) {
        assertNotJournaled();
        log.resumePoints().revokeAbove(offset);
        while (segments.active().baseOffset > offset) {
            segments.active().retire(bench, files);
            segments.removeLast();
            log.durable().directoryChanged();
        }
        segments.active().unseal(bench);
    }

    private void cutActive(Point at) {
        segments.active().truncate(bench, at.position, at.end);
        log.endsAt(at.end, at.position);
    }

    /// Drops everything and begins at `offset`.
    ///
    /// @return files to be deleted later
    List<Path> fully(long offset, long nowMs) {
        assertNotJournaled();
        log.resumePoints().revokeAbove(0);
        // A crash in between must leave the first segments: a follower fetches a missing end, but no missing start.
        for (int i = segments.count() - 1; i >= 0; i--) segments.get(i).retire(bench, files);
        segments.removeFirst(segments.count());
        log.snapshots.retireAll(bench.disk, files);
        log.epochs.clear();
        Segment segment = new Segment(log.directory(), offset, true, nowMs);
        segment.create(bench);
        log.tip.begin(segment);
        log.beginsAt(offset);
        return files;
    }

    private void assertNotJournaled() {
        assert !log.isJournaled() : "I128: a replay would undo the truncation of " + log.partition();
    }
}
