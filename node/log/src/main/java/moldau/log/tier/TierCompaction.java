package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.fault.Malformed;
import moldau.log.AbortedTransaction;
import moldau.log.BatchSieve;
import moldau.log.Cleaning;
import moldau.log.ClosedSegment;
import moldau.log.LogSettings;
import moldau.log.tier.TierMap.Piece;
import moldau.wire.batch.Batch;

/// One compaction of a partition's remote segments. No object is changed: adjacent pieces are written as one new
/// segment for the same offsets, which replaces them once it is finished ([TierMap]).
///
/// A record is removed only if a later one with its key is in remote storage. The new segments are finished from the
/// oldest on, so a tombstone gets its delete horizon when all older values of its key are gone, and is removed
/// `delete.retention.ms` later. The local log is never compacted, so a consumer that continues into it misses nothing.
public final class TierCompaction implements AutoCloseable {
    private final TierReader reader;
    private final TierMap map;
    private final List<Piece> pieces;
    private final LogSettings settings;
    private BatchSieve sieve;

    /// Pieces that become one segment.
    public record Group(List<Piece> pieces, ClosedSegment.Outline outline) {}

    private TierCompaction(TierReader reader, TierMap map, List<Piece> pieces, LogSettings settings) {
        this.reader = reader;
        this.map = map;
        this.pieces = pieces;
        this.settings = settings;
    }

    /// Returns a compaction if one is due, and otherwise null. Does no I/O.
    ///
    /// @param start the log start offset
    /// @param upTo the offset from which nothing is compacted
    public static TierCompaction ifDue(
            TierReader reader, TierMap map, long start, long upTo, LogSettings settings, long nowMs) {
        LogSettings.Compaction rules = settings.compaction();
        long lagFromMs = rules.lagFromMs(nowMs, () -> newestMs(map, start));
        var pieces = new ArrayList<Piece>();
        for (Piece each : map.from(start)) {
            boolean follows = each.from() <= (pieces.isEmpty() ? start : pieces.getLast().to());
            boolean isYoung = rules.lagMsMin() > 0 && lagFromMs - each.segment().newestMs() < rules.lagMsMin();
            if (!follows || isYoung || each.to() > upTo) break;
            pieces.add(each);
        }
        trim(pieces);
        long bytes = 0;
        long dirtyBytes = 0;
        boolean isOverdue = false;
        for (Piece each : pieces) {
            bytes += each.bytes();
            if (isClean(each)) continue;
            dirtyBytes += each.bytes();
            isOverdue |= nowMs - each.segment().newestMs() > rules.lagMsMax()
                    || rules.isPastDefaultLag(each.segment().begunMs(), nowMs);
        }
        boolean pays = isOverdue || dirtyBytes > rules.dirtyRatioMin() * bytes;
        return pays ? new TierCompaction(reader, map, pieces, settings) : null;
    }

    private static long newestMs(TierMap map, long start) {
        long newestMs = 0;
        for (Piece each : map.from(start)) newestMs = Math.max(newestMs, each.segment().newestMs());
        return newestMs;
    }

    private static boolean isClean(Piece piece) {
        return piece.segment().notes().isCompacted();
    }

    /// A new segment must end where an old one does, because only those offsets have a producer snapshot.
    private static boolean mayEndWith(Piece piece) {
        return piece.to() == piece.segment().end();
    }

    private static void trim(List<Piece> pieces) {
        while (!pieces.isEmpty() && !mayEndWith(pieces.getLast())) pieces.removeLast();
    }

    /// The offset after the last that is looked at.
    public long end() {
        return pieces.getLast().to();
    }

    /// Reads the keys of the dirty pieces, as many as there is room for, and then measures what stays of all. Blocks.
    ///
    /// @param localAborts as for [TierReader#read]
    /// @return what is to be written, in this order
    public List<Group> plan(
            Cleaning.Limits limits, List<AbortedTransaction> localAborts, NavigableMap<Long, Integer> history,
            long nowMs) {
        long dirtyRecords = pieces.stream().filter(each -> !isClean(each)).mapToLong(p -> p.to() - p.from()).sum();
        sieve = new BatchSieve(limits, dirtyRecords, reader.aborted(map, pieces.getFirst().from(), end(), localAborts),
                nowMs, settings.compaction().deleteRetentionMs());
        for (int i = 0; i < pieces.size(); i++) {
            Piece piece = pieces.get(i);
            if (!isClean(piece) && !reader.each(piece, piece.from(), sieve::note)) pieces.subList(i,
                    pieces.size()).clear();
        }
        trim(pieces);
        if (pieces.stream().allMatch(TierCompaction::isClean)) {
            throw new Malformed("one segment has more keys than the compaction buffer can hold: raise"
                    + " log.cleaner.dedupe.buffer.size, and the heap to eight times that size");
        }
        sieve.rewind();
        var groups = new ArrayList<Group>();
        NavigableMap<Long, Integer> whole = withEarlierEpochs(history);
        for (Piece piece : pieces) add(groups, measure(piece, whole));
        sieve.rewind();
        assert groups.getFirst().outline.start() == pieces.getFirst().from() && groups.getLast().outline.end() == end();
        return groups;
    }

    /// Apache Kafka forgets the epochs below the first offset on its disk. Other replicas still know them, and compare
    /// them with those of a new segment, so they are taken from the segments that it replaces.
    private NavigableMap<Long, Integer> withEarlierEpochs(NavigableMap<Long, Integer> history) {
        long knownFrom = history.isEmpty() ? Long.MAX_VALUE : history.firstKey();
        var starts = new TreeMap<Integer, Long>();
        history.forEach((start, epoch) -> starts.putIfAbsent(epoch, start));
        for (Piece piece : pieces) {
            for (var each : piece.segment().epochs()) {
                long start = Math.max(each.offset(), piece.from());
                boolean counts = start < Math.min(knownFrom, piece.to())
                        && piece.segment().epochAt(start) == each.leaderEpoch();
                if (counts) starts.merge(each.leaderEpoch(), start, Math::min);
            }
        }
        var whole = new TreeMap<Long, Integer>();
        starts.forEach((epoch, start) -> whole.put(start, epoch));
        return whole;
    }

    private Group measure(Piece piece, NavigableMap<Long, Integer> history) {
        int[] bytes = {0};
        sift(piece, batch -> bytes[0] = Math.addExact(bytes[0], batch.size()));
        return new Group(List.of(piece), new ClosedSegment.Outline(piece.from(), piece.to(), bytes[0],
                piece.segment().newestMs(), history.headMap(piece.to(), false), !sieve.takeAborted().isEmpty()));
    }

    private void add(List<Group> groups, Group next) {
        Group last = groups.isEmpty() ? null : groups.getLast();
        boolean joins = last != null && (!mayEndWith(last.pieces.getLast()) || fit(last.outline, next.outline));
        if (!joins) {
            groups.add(next);
            return;
        }
        assert last.outline.end() == next.outline.start() : last.outline.end() + " before " + next.outline.start();
        var both = new ArrayList<>(last.pieces);
        both.addAll(next.pieces);
        ClosedSegment.Outline one = last.outline;
        ClosedSegment.Outline two = next.outline;
        groups.set(groups.size() - 1, new Group(both, new ClosedSegment.Outline(one.start(), two.end(),
                Math.addExact(one.bytes(), two.bytes()), Math.max(one.newestMs(), two.newestMs()), two.history(),
                one.hasAborts() || two.hasAborts())));
    }

    /// Whether two ranges may be merged. With time-based retention they must lie in the same `segment.ms` window, or
    /// merging would keep old records from ever expiring.
    private boolean fit(ClosedSegment.Outline one, ClosedSegment.Outline two) {
        boolean expires = settings.deletes() && settings.retentionMs() >= 0;
        return (long) one.bytes() + two.bytes() <= settings.segmentBytes()
                && two.end() - one.start() <= Integer.MAX_VALUE
                && (!expires || one.newestMs() / settings.segmentMs() == two.newestMs() / settings.segmentMs());
    }

    /// Of each piece the last batch keeps its header, so that no segment is without a batch.
    private void sift(Piece piece, Consumer<Batch> each) {
        var kept = new Batch();
        reader.each(piece, piece.from(), batch -> {
            ByteBuffer stays = sieve.sift(batch, batch.nextOffset() >= piece.to());
            if (stays != null) each.accept(kept.wrap(stays));
            return true;
        });
    }

    /// Returns a group's compacted batches. Call this once for each group, in the order of [#plan].
    public SegmentObjects.Content content(Group group) {
        return each -> {
            for (Piece piece : group.pieces) sift(piece, each);
            return new SegmentObjects.Beside(reader.past(group.pieces.getLast().segment()).producers(),
                    group.outline.history(), sieve.takeAborted());
        };
    }

    @Override
    public void close() {
        if (sieve != null) sieve.close();
    }
}
