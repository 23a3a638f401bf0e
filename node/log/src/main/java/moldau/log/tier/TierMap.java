package moldau.log.tier;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.wire.Uuid;

/// Which remote segment serves which offsets of one replica. Immutable.
///
/// A copied segment counts as far as its epochs are those of the replica's own history: beyond, it holds what an
/// unclean election has taken back. Where segments overlap, because replicas close theirs at different offsets or
/// because one is the other compacted, the one whose copy began later counts.
public final class TierMap {
    private final NavigableMap<Long, Piece> pieces = new TreeMap<>();
    private final List<RemoteSegment> superseded = new ArrayList<>();

    /// The offsets `[from, to)` are read from `segment`.
    public record Piece(long from, long to, RemoteSegment segment) {
        /// Its share of the segment's bytes, roughly.
        public long bytes() {
            return Math.round(segment.bytes() * ((double) (to - from) / (segment.end() - segment.start())));
        }
    }

    /// @param segments in the order in which their copies began
    /// @param history the replica's epochs by their first offsets
    public TierMap(Collection<RemoteSegment> segments, NavigableMap<Long, Integer> history) {
        var wholly = new ArrayList<RemoteSegment>();
        for (RemoteSegment each : segments) {
            if (each.state() != RemoteSegment.State.COPIED) continue;
            long end = agreedEnd(each, history);
            if (end > each.start()) lay(new Piece(each.start(), end, each));
            if (end == each.end()) wholly.add(each);
        }
        var serving = new HashSet<Uuid>();
        for (Piece each : pieces.values()) serving.add(each.segment.id());
        for (RemoteSegment each : wholly) if (!serving.contains(each.id())) superseded.add(each);
    }

    private static long agreedEnd(RemoteSegment segment, NavigableMap<Long, Integer> history) {
        var turns = new TreeSet<>(history.subMap(segment.start(), segment.end()).keySet());
        turns.add(segment.start());
        for (var each : segment.epochs()) turns.add(each.offset());
        for (long offset : turns.subSet(segment.start(), segment.end())) {
            Map.Entry<Long, Integer> ours = history.floorEntry(offset);
            int theirs = segment.epochAt(offset);
            // Before the history begins, all that is known is that epochs never fall.
            // The broker that made the copy may not have known the first epochs either.
            boolean agrees = ours != null ? theirs < 0 || theirs == ours.getValue()
                    : history.isEmpty() || theirs <= history.firstEntry().getValue();
            if (!agrees) return offset;
        }
        return segment.end();
    }

    private void lay(Piece piece) {
        splitAt(piece.from);
        splitAt(piece.to);
        pieces.subMap(piece.from, piece.to).clear();
        pieces.put(piece.from, piece);
    }

    private void splitAt(long offset) {
        Piece cut = at(offset);
        if (cut == null || cut.from == offset) return;
        pieces.put(cut.from, new Piece(cut.from, offset, cut.segment));
        pieces.put(offset, new Piece(offset, cut.to, cut.segment));
    }

    /// @return null if the tier does not have it
    public Piece at(long offset) {
        Map.Entry<Long, Piece> floor = pieces.floorEntry(offset);
        return floor == null || floor.getValue().to <= offset ? null : floor.getValue();
    }

    /// Those that have offsets from `offset` on, in order.
    public Collection<Piece> from(long offset) {
        Piece first = at(offset);
        return pieces.tailMap(first == null ? offset : first.from).values();
    }

    /// The first offset from `offset` on that the tier has; `otherwise` if there is none.
    public long firstFrom(long offset, long otherwise) {
        if (at(offset) != null) return offset;
        Long next = pieces.ceilingKey(offset);
        return next == null ? otherwise : next;
    }

    /// The first offset from `offset` on that the tier lacks.
    public long reach(long offset) {
        long end = offset;
        for (Piece next = at(end); next != null; next = at(end)) end = next.to;
        return end;
    }

    /// The offset after the last that it has; 0 if it has none.
    public long end() {
        return pieces.isEmpty() ? 0 : pieces.lastEntry().getValue().to;
    }

    /// Copied segments of which later ones have everything.
    public List<RemoteSegment> superseded() {
        return superseded;
    }
}
