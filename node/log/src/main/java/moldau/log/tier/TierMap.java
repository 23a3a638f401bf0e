package moldau.log.tier;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Which remote segment serves which offsets of one replica. Immutable.
///
/// A copied segment counts as far as its epochs are those of the replica's own history: beyond, it holds what an
/// unclean election has taken back. Where segments overlap, because replicas close theirs at different offsets or
/// because one is the other compacted, the one whose copy began later counts.
public final class TierMap {
    private final List<RemoteSegment> copied;

    /// By rising offsets, without overlaps.
    private final List<Piece> pieces;
    private final List<RemoteSegment> superseded;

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
        this.copied = copied(segments);
        var laid = new TreeMap<Long, Piece>();
        var wholly = new ArrayList<RemoteSegment>();
        for (RemoteSegment each : copied) {
            long end = agreedEnd(each, history);
            if (end > each.start()) lay(laid, new Piece(each.start(), end, each));
            if (end == each.end()) wholly.add(each);
        }
        this.pieces = List.copyOf(laid.values());
        this.superseded = wholly.stream().filter(each -> !serves(each, 0)).toList();
    }

    private TierMap(List<RemoteSegment> copied, List<Piece> pieces, List<RemoteSegment> superseded) {
        this.copied = copied;
        this.pieces = pieces;
        this.superseded = superseded;
    }

    private static List<RemoteSegment> copied(Collection<RemoteSegment> segments) {
        var copied = new ArrayList<RemoteSegment>(segments.size());
        for (RemoteSegment each : segments) if (each.state() == RemoteSegment.State.COPIED) copied.add(each);
        return copied;
    }

    /// The map of the same history after the catalog has changed. Nearly always segments were only copied behind all
    /// others, and then nothing that is known is worked out again.
    public TierMap updated(Collection<RemoteSegment> segments, NavigableMap<Long, Integer> history) {
        List<RemoteSegment> now = copied(segments);
        if (now.size() < copied.size() || !now.subList(0, copied.size()).equals(copied)) {
            return new TierMap(now, history);
        }
        if (now.size() == copied.size()) return this;
        var longer = new ArrayList<>(pieces);
        for (RemoteSegment each : now.subList(copied.size(), now.size())) {
            if (!longer.isEmpty() && each.start() < longer.getLast().to) return new TierMap(now, history);
            long end = agreedEnd(each, history);
            if (end > each.start()) longer.add(new Piece(each.start(), end, each));
        }
        return new TierMap(now, Collections.unmodifiableList(longer), superseded);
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

    private static void lay(NavigableMap<Long, Piece> laid, Piece piece) {
        splitAt(laid, piece.from);
        splitAt(laid, piece.to);
        laid.subMap(piece.from, piece.to).clear();
        laid.put(piece.from, piece);
    }

    private static void splitAt(NavigableMap<Long, Piece> laid, long offset) {
        Map.Entry<Long, Piece> lower = laid.lowerEntry(offset);
        if (lower == null || lower.getValue().to <= offset) return;
        Piece cut = lower.getValue();
        laid.put(cut.from, new Piece(cut.from, offset, cut.segment));
        laid.put(offset, new Piece(offset, cut.to, cut.segment));
    }

    /// @return null if the tier does not have it
    public Piece at(long offset) {
        List<Piece> later = from(offset);
        return later.isEmpty() || later.getFirst().from > offset ? null : later.getFirst();
    }

    /// Those that have offsets from `offset` on, in order.
    public List<Piece> from(long offset) {
        int low = 0;
        int high = pieces.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pieces.get(middle).to <= offset) low = middle + 1;
            else high = middle;
        }
        return pieces.subList(low, pieces.size());
    }

    /// Whether any offset from `offset` on is read from `segment`.
    boolean serves(RemoteSegment segment, long offset) {
        for (Piece each : from(Math.max(offset, segment.start()))) {
            if (each.from >= segment.end()) break;
            if (each.segment.id().equals(segment.id())) return true;
        }
        return false;
    }

    /// The first offset from `offset` on that the tier has; `otherwise` if there is none.
    public long firstFrom(long offset, long otherwise) {
        List<Piece> later = from(offset);
        return later.isEmpty() ? otherwise : Math.max(offset, later.getFirst().from);
    }

    /// The first offset from `offset` on that the tier lacks.
    public long reach(long offset) {
        long end = offset;
        for (Piece each : from(offset)) {
            if (each.from > end) break;
            end = each.to;
        }
        return end;
    }

    /// The offset after the last that it has; 0 if it has none.
    public long end() {
        return pieces.isEmpty() ? 0 : pieces.getLast().to;
    }

    /// Copied segments of which later ones have everything.
    public List<RemoteSegment> superseded() {
        return superseded;
    }
}
