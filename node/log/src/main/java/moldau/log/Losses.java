package moldau.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.base.Disk;
import moldau.base.fault.DiskFault;

/// The files that a log has lost, or found corrupt. [Health] deals with corrupt batches. On the log's loop.
public final class Losses {
    private static final int NOTES_MAX = 20;

    private final Log log;
    private final List<Gap> gaps = new ArrayList<>(0);
    private final List<String> notes = new ArrayList<>(0);
    private boolean hasLostEnd;
    private boolean needsReopening;

    Losses(Log log) {
        this.log = log;
    }

    void add(Gap gap) {
        gaps.add(gap);
        gaps.sort(Comparator.comparingLong(Gap::endOffset));
    }

    /// @return null if no segment lacks batches
    public Gap firstGap() {
        while (!gaps.isEmpty() && !gaps.getFirst().isOpen()) gaps.removeFirst();
        return gaps.isEmpty() ? null : gaps.getFirst();
    }

    /// @return null if the offset is in no gap
    public Gap gapAt(long offset) {
        if (gaps.isEmpty()) return null;
        return gaps.stream().filter(each -> each.isOpen() && each.holds(offset)).findFirst().orElse(null);
    }

    /// @throws DiskFault of kind ROTTEN if an offset of `[from, to)` is missing
    void requireComplete(long from, long to) {
        if (gaps.isEmpty()) return;
        for (Gap each : gaps) {
            if (each.isOpen() && each.offset() < to && from < each.endOffset()) {
                throw new DiskFault(DiskFault.Kind.ROTTEN, each + " are missing", null);
            }
        }
    }

    /// Whether a gap cannot be filled from another replica. Each replica compacts at its own pace, so the other's range
    /// may have values whose tombstones are gone here, or the reverse. The whole log has to be copied again.
    public boolean hasGapInCompactedLog() {
        return firstGap() != null && (log.settings().compactsLocally() || log.cleanEnd() > log.startOffset()
            || log.purges().endOffset() > log.startOffset());
    }

    /// Compares the log's end with the one that it had at a clean shutdown.
    public void expectEnd(long endOffset) {
        hasLostEnd = log.endOffset() < endOffset;
        if (hasLostEnd) note("it ends at offset " + log.endOffset() + ", and ended at " + endOffset + " at shutdown");
    }

    /// Whether the log was shorter at its opening than the controller has reason to believe.
    public boolean hasLostEnd() {
        return hasLostEnd;
    }

    /// Looks for a closed segment that was deleted, or a transaction index that was found corrupt, while the log was
    /// open.
    ///
    /// @return as [#needsReopening]
    public boolean checkFiles(DiskFault.Kind symptom) {
        Disk disk = log.bench().disk;
        try {
            for (int i = 0; i < log.segments.count() && !needsReopening; i++) {
                Segment segment = log.segments.get(i);
                needsReopening = segment.txnIndex != null && segment.txnIndex.isCorrupt()
                    || symptom == DiskFault.Kind.MISSING && !disk.exists(segment.log.path)
                        && disk.exists(log.segments.active().log.path);
            }
        } catch (DiskFault _) {
            // It is the disk that has failed, and not one file.
            return false;
        }
        return needsReopening;
    }

    /// Whether [#checkFiles] has found something that an [Opening] repairs.
    public boolean needsReopening() {
        return needsReopening;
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
