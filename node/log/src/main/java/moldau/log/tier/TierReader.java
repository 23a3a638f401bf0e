package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.base.fault.Malformed;
import moldau.log.AbortedTransaction;
import moldau.log.Found;
import moldau.log.SegmentIndexes;
import moldau.log.tier.SegmentManifest.Index;
import moldau.log.tier.SegmentObjects.Bookmark;
import moldau.log.tier.TierMap.Piece;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;

/// Finds batches in the tier by offset or by time. Every method blocks, on any thread, and throws `StoreFault`, or
/// `Malformed` if what the store has is damaged: no batch is handed on unchecked.
public final class TierReader {
    private final SegmentObjects objects;
    private final int runBytes;

    /// The leader epochs and the producer snapshot that a log needs to start after a remote segment.
    public record Past(NavigableMap<Long, Integer> history, ByteBuffer producers) {}

    /// @param runBytes about so many are read at once
    public TierReader(SegmentObjects objects, int runBytes) {
        this.objects = objects;
        this.runBytes = runBytes;
    }

    /// The batches from the one that holds `offset` on, which `map` has.
    ///
    /// @param localAborts what the local log knows of aborted transactions that reach back into that piece
    public RemoteRun read(TierMap map, long offset, List<AbortedTransaction> localAborts) {
        return read(map, offset, runBytes, localAborts);
    }

    /// As above, for a reader that may want less than a whole block.
    public RemoteRun read(TierMap map, long offset, int wantedBytes, List<AbortedTransaction> localAborts) {
        Piece piece = map.at(offset);
        var walk = new Walk(piece, offset, Math.min(wantedBytes, runBytes));
        ByteBuffer batches = walk.next();
        if (batches == null) return RemoteRun.gap(offset, piece.to(), piece.segment().epochAt(offset));
        walk.leaveBookmark();
        long to = offset;
        boolean isTransactional = false;
        for (var all = new Batches().over(batches); all.next(); ) {
            to = all.batch().nextOffset();
            isTransactional |= all.batch().isTransactional();
        }
        return new RemoteRun(offset, to, batches, isTransactional ? aborted(map, offset, to, localAborts) : List.of());
    }

    /// For a reader that goes on at `offset` where its last [#read] ended: the downloads of the `count` blocks that it
    /// needs after the next one, in whichever segments they lie. A block can be asked for only when the manifest of its
    /// segment is here, so manifests are downloaded twice as far ahead. Does no I/O, and is called before that read.
    ///
    /// @param upTo the offset from which the reader is served by the local log
    /// @return the downloads that are not planned yet, each for a thread of its own
    public List<Runnable> readAhead(TierMap map, long offset, long upTo, int count, long nowMs) {
        var downloads = new ArrayList<Runnable>();
        int distance = 0;
        for (Piece piece : map.from(offset)) {
            RemoteSegment segment = piece.segment();
            int position = nextDownload(segment, Math.max(offset, piece.from()));
            if (position < 0 || piece.from() >= upTo || distance > 2 * count) break;
            if (distance > 0) downloads.add(objects.openAhead(segment));
            long end = new Piece(segment.start(), Math.min(piece.to(), upTo), segment).bytes();
            for (; position < end && distance <= 2 * count; distance++) {
                if (distance > 0 && distance <= count) {
                    downloads.add(objects.readAhead(segment, position, runBytes, nowMs));
                }
                position = objects.blockEnd(segment, position, runBytes);
            }
        }
        downloads.removeIf(Objects::isNull);
        return downloads;
    }

    /// The position of the first byte that a read at `offset` would download, or -1 if only the index can tell.
    private int nextDownload(RemoteSegment segment, long offset) {
        if (offset == segment.start()) return 0;
        Bookmark bookmark = objects.bookmark(segment, offset);
        return bookmark == null ? -1 : bookmark.position() + bookmark.fetched().limit();
    }

    /// Returns the aborted transactions that overlap `[from, to)`, in the order of their markers. A marker may be in
    /// any later segment, so the search goes on until an entry's last stable offset reaches `to`.
    List<AbortedTransaction> aborted(TierMap map, long from, long to, List<AbortedTransaction> localAborts) {
        var byMarker = new TreeMap<Long, AbortedTransaction>();
        boolean isDecided = false;
        for (Iterator<Piece> pieces = map.from(from).iterator(); !isDecided && pieces.hasNext(); ) {
            Piece piece = pieces.next();
            if (!piece.segment().hasAborts()) continue;
            for (AbortedTransaction each : SegmentIndexes.aborted(objects.index(piece.segment(), Index.ABORTS))) {
                if (each.lastOffset() < piece.from() || each.lastOffset() >= piece.to()) continue;
                byMarker.put(each.lastOffset(), each);
                isDecided |= each.lastStableOffset() >= to;
            }
        }
        for (AbortedTransaction each : localAborts) byMarker.put(each.lastOffset(), each);
        return byMarker.tailMap(from).values().stream().filter(each -> each.firstOffset() < to).toList();
    }

    /// The first record in `[from, upTo)` whose timestamp is `timestampMs` or later.
    public Found search(TierMap map, long timestampMs, long from, long upTo) {
        try (var records = Records.withinHeap()) {
            for (Piece piece : map.from(from)) {
                if (piece.from() >= upTo) break;
                RemoteSegment segment = piece.segment();
                if (segment.newestMs() < timestampMs) continue;
                long first = Math.max(Math.max(from, piece.from()),
                        SegmentIndexes.offsetBefore(objects.index(segment, Index.TIMES), segment.start(), timestampMs));
                Found[] found = {null};
                each(piece, first, batch -> (found[0] = Found.firstIn(batch, records, timestampMs, from)) == null);
                if (found[0] != null) return found[0].offset() < upTo ? found[0] : Found.NONE;
            }
        }
        return Found.NONE;
    }

    /// Epochs and producers as of the end of `segment`.
    public Past past(RemoteSegment segment) {
        if (segment.notes().isAdopted()) {
            return new Past(new TreeMap<>(Map.of(0L, 0)),
                    SegmentIndexes.foreignTransactions(objects.index(segment, Index.PRODUCERS)));
        }
        return new Past(SegmentIndexes.history(objects.index(segment, Index.EPOCHS)),
                SegmentIndexes.producers(objects.index(segment, Index.PRODUCERS)));
    }

    /// Passes the batches of `piece` from `offset` on to `goesOn`, until that returns false.
    ///
    /// @return whether all batches were accepted
    boolean each(Piece piece, long offset, Predicate<Batch> goesOn) {
        var walk = new Walk(piece, offset, runBytes);
        for (ByteBuffer batches = walk.next(); batches != null; batches = walk.next()) {
            for (var all = new Batches().over(batches); all.next(); ) if (!goesOn.test(all.batch())) return false;
        }
        return true;
    }

    /// The way through one piece, block by block. The beginning of a batch that a block cuts off is kept for the next
    /// one, so that no byte is downloaded twice.
    private final class Walk {
        private final Piece piece;
        private final RemoteSegment segment;
        private final long offset;
        private final int blockBytes;
        private int position;

        /// The bytes from `position` on that are downloaded already.
        private ByteBuffer fetched;
        private long next;
        private boolean isOver;

        Walk(Piece piece, long offset, int blockBytes) {
            this.blockBytes = blockBytes;
            this.piece = piece;
            this.segment = piece.segment();
            this.offset = offset;
            this.next = segment.start();
            Bookmark bookmark = objects.bookmark(segment, offset);
            this.fetched = bookmark == null ? ByteBuffer.allocate(0) : copy(bookmark.fetched());
            this.position = bookmark != null ? bookmark.position() : offset <= segment.start() ? 0
                    : SegmentIndexes.positionAtOrBefore(objects.index(segment, Index.OFFSETS), segment.start(), offset);
        }

        void leaveBookmark() {
            if (!isOver && next < piece.to()) objects.bookmark(segment, next, new Bookmark(position, copy(fetched)));
        }

        private static ByteBuffer copy(ByteBuffer bytes) {
            return ByteBuffer.allocate(bytes.limit()).put(0, bytes, 0, bytes.limit());
        }

        /// @return one batch or more; null at the end
        ByteBuffer next() {
            try {
                if (position < 0 || position > segment.bytes()) throw new Malformed("its index points to no batch");
                while (!isOver && position < segment.bytes()) {
                    ByteBuffer wanted = wanted(window());
                    if (wanted != null) return wanted;
                }
                return null;
            } catch (Malformed damage) {
                objects.forget(segment);
                throw new Malformed("the remote segment " + segment + " is corrupt at byte " + position + ": "
                        + damage.getMessage());
            }
        }

        /// Downloads until the returned buffer holds at least one whole batch.
        private ByteBuffer window() {
            ByteBuffer window = fetched;
            while (true) {
                int size = Batch.sizeAt(window, 0, window.limit());
                if (size > segment.bytes() - position) throw new Malformed("a batch is truncated");
                if (size >= 0 && size <= window.limit()) return window;
                int wantedBytes = Math.clamp(size - (long) window.limit(), blockBytes, runBytes);
                ByteBuffer more = objects.log(segment, position + window.limit(), wantedBytes);
                if (!more.hasRemaining()) throw new Malformed("a batch is truncated");
                window = window.limit() == 0 ? more
                        : ByteBuffer.allocate(window.limit() + more.limit()).put(window).put(more).flip();
            }
        }

        private ByteBuffer wanted(ByteBuffer window) {
            int start = -1;
            int end = 0;
            for (var all = new Batches().over(window); all.next(); end = all.position()) {
                Batch batch = all.batch();
                if (batch.baseOffset() < next || batch.nextOffset() > segment.end() || !batch.isIntact()) {
                    // The intact batches before the corrupt one are served first.
                    if (start >= 0) break;
                    throw new Malformed("a batch failed verification");
                }
                isOver = batch.baseOffset() >= piece.to();
                if (isOver) break;
                next = batch.nextOffset();
                if (start < 0 && batch.lastOffset() >= offset) start = batch.position();
                if (segment.notes().isAdopted() && !batch.isLegacy()) batch.patchLeaderEpoch(0);
            }
            position += end;
            fetched = window.slice(end, window.limit() - end);
            return start < 0 ? null : window.slice(start, end - start);
        }
    }
}
