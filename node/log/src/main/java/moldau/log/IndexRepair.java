package moldau.log;

import java.util.ArrayList;
import java.util.List;

/// Makes the offset index of a closed segment anew, if it says nothing about a long stretch of batches. Otherwise every
/// fetch from that stretch would walk through it on the event loop.
final class IndexRepair extends LogRead {
    /// The new index is sparser than usual, so that one turn can write it even for the largest segment.
    private static final int INTERVAL_BYTES = 128 << 10;

    private final int index;
    private final List<Entry> entries = new ArrayList<>();
    private Entry last;
    private int position;
    private boolean isWhole;

    private record Entry(long lastOffset, int position) {}

    private IndexRepair(Log log, int index) {
        super(log);
        this.index = index;
        this.last = new Entry(view.baseOffset(index), 0);
    }

    /// As [Log#indexRead].
    static IndexRepair around(Log log, long offset) {
        int index = log.segments.floor(offset);
        Segment segment = log.segments.get(index);
        if (segment == log.segments.active() || segment.isLost() || segment.wasIndexRepaired) return null;
        Workbench bench = log.bench();
        long unindexed = (long) segment.index.positionAtOrAfter(bench, offset, segment.size(bench))
                - segment.index.positionAtOrBefore(bench, offset);
        long usual = (long) log.settings().indexIntervalBytes() + log.settings().maxMessageBytes();
        return unindexed - usual > Log.UNINDEXED_BYTES_MAX ? new IndexRepair(log, index) : null;
    }

    @Override
    boolean readPiece(Workbench bench) {
        Segment segment = view.open(index);
        BatchScan scan = segment.scan(bench, position, segment.size(bench));
        long pieceEnd = (long) position + PIECE_BYTES;
        while (scan.next()) {
            long lastOffset = scan.batch().lastOffset();
            boolean fits = lastOffset > last.lastOffset && lastOffset < view.baseOffset(index + 1);
            if (fits && scan.position() - last.position >= INTERVAL_BYTES) {
                last = new Entry(lastOffset, scan.position());
                entries.add(last);
            }
            position = scan.end();
            if (position >= pieceEnd) return false;
        }
        isWhole = scan.isAtEnd();
        return true;
    }

    @Override
    void apply() {
        Segment segment = view.original(index);
        // Behind a corrupt batch, the old entries are the only way to the intact ones.
        if (isWhole && !segment.wasIndexRepaired && !segment.isLost()) {
            Workbench bench = view.log.bench();
            segment.index.entries.reset(bench);
            for (Entry each : entries) segment.index.append(bench, each.lastOffset, each.position);
            segment.index.entries.store(bench, true);
        }
        segment.wasIndexRepaired = true;
    }
}
