package moldau.log.tier;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.wire.Uuid;

/// Maps one replica's offsets to the remote segments that serve them. Immutable.
///
/// A segment is used only as far as its leader epochs match the replica's. Beyond that, it has records that an unclean
/// election has truncated. Segments overlap if replicas roll at different offsets, or after compaction, and then the
/// one whose upload began later wins.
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

    /// Returns the map after a change of the catalog, for the same epoch history. Usually segments were only added, or
    /// the oldest or superseded ones were deleted. That exposes no overlapped segment, so the map is updated
    /// incrementally.
    public TierMap updated(Collection<RemoteSegment> segments, NavigableMap<Long, Integer> history) {
        List<RemoteSegment> now = copied(segments);
        var gone = new HashSet<Uuid>();
        int kept = 0;
        for (RemoteSegment each : copied) {
            if (kept < now.size() && now.get(kept).equals(each)) kept++;
            else if (kept > 0 && serves(each, 0)) return new TierMap(now, history);
            else gone.add(each.id());
        }
        if (kept == 0) return new TierMap(now, history);
        if (gone.isEmpty() && kept == now.size()) return this;
        var laid = new ArrayList<>(pieces);
        if (!gone.isEmpty()) laid.removeIf(each -> gone.contains(each.segment.id()));
        var covered = new ArrayList<>(superseded);
        for (RemoteSegment each : now.subList(kept, now.size())) {
            long end = agreedEnd(each, history);
            if (end > each.start()) layOver(laid, new Piece(each.start(), end, each), covered);
        }
        var map = new TierMap(now, Collections.unmodifiableList(laid), List.of());
        var needless = new HashSet<Uuid>();
        for (RemoteSegment each : covered) {
            if (!map.serves(each, 0) && agreedEnd(each, history) == each.end()) needless.add(each.id());
        }
        return needless.isEmpty() ? map
                : new TierMap(now, map.pieces, now.stream().filter(each -> needless.contains(each.id())).toList());
    }

    /// @param covered takes the segments that lose offsets to `piece`
    private static void layOver(List<Piece> laid, Piece piece, List<RemoteSegment> covered) {
        int first = firstEndingAfter(laid, piece.from);
        int end = first;
        var around = new TreeMap<Long, Piece>();
        for (; end < laid.size() && laid.get(end).from < piece.to; end++) {
            around.put(laid.get(end).from, laid.get(end));
            covered.add(laid.get(end).segment);
        }
        lay(around, piece);
        laid.subList(first, end).clear();
        laid.addAll(first, around.values());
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
        return pieces.subList(firstEndingAfter(pieces, offset), pieces.size());
    }

    private static int firstEndingAfter(List<Piece> pieces, long offset) {
        int low = 0;
        int high = pieces.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (pieces.get(middle).to <= offset) low = middle + 1;
            else high = middle;
        }
        return low;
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

    /// Returns the uploaded segments whose offsets are all served by newer ones.
    public List<RemoteSegment> superseded() {
        return superseded;
    }
}
