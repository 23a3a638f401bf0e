package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.wire.batch.ProducerReset;

/// Finds the state of a log's producers as of an offset: from the newest good snapshot, and the batches after it.
final class ProducerReplay {
    private final LogView view;
    private final long[] snapshots;
    private final long passedBefore;
    private final long expiredMs;
    private final Producers producers = new Producers();
    private final List<Long> corrupt = new ArrayList<>(0);
    /// The segment that is being read; -1 before the snapshot was.
    private int at = -1;
    private int position;
    private long cleanEnd;

    /// On the log's loop.
    ProducerReplay(LogView view) {
        this.view = view;
        this.snapshots = view.log.snapshots.newestFirst();
        this.cleanEnd = view.log.cleanEnd();
        this.passedBefore = view.log.knownProducers().passedBefore();
        this.expiredMs = view.log.knownProducers().expiredMs();
    }

    /// A read that gives `then` the producers as of `upTo`.
    static LogRead asOf(Log log, long upTo, Consumer<Producers> then) {
        return new LogRead(log) {
            private final ProducerReplay replay = new ProducerReplay(view);

            @Override
            boolean readPiece(Workbench bench) {
                return replay.readPiece(bench, upTo);
            }

            @Override
            void apply() {
                replay.dropCorruptSnapshots();
                then.accept(replay.producers());
            }
        };
    }

    /// The log is going to end at `end`, and will not be compacted beyond. Before the first piece.
    void forTruncationTo(long end) {
        cleanEnd = Math.min(cleanEnd, end);
    }

    /// Blocks.
    ///
    /// @return whether [#producers] has reached `upTo`
    boolean readPiece(Workbench bench, long upTo) {
        if (at < 0 && !begin(bench, upTo)) return true;
        long left = LogRead.PIECE_BYTES;
        for (; at < view.count() && view.baseOffset(at) < upTo; at++) {
            Segment segment = view.open(at);
            BatchScan scan = segment.scan(bench, position, segment.size(bench));
            left -= BatchScan.LOOKUP_BYTES;
            while (scan.next() && scan.batch().baseOffset() < upTo) {
                take(scan, producers, passedBefore, expiredMs);
                position = scan.end();
                left -= scan.batch().size();
                if (left <= 0) return false;
            }
            position = 0;
        }
        return true;
    }

    /// @return whether there are batches to be read
    private boolean begin(Workbench bench, long upTo) {
        long from = Math.max(readSnapshot(upTo), view.baseOffset(0));
        at = view.indexOf(from);
        Segment first = view.open(at);
        if (from < upTo && from > first.baseOffset) position = first.find(bench, from, first.size(bench));
        return from < upTo;
    }

    private long readSnapshot(long upTo) {
        for (long offset : snapshots) {
            if (offset > upTo) continue;
            if (Snapshots.read(view.disk, view.directory, offset, cleanEnd, producers)) return offset;
            corrupt.add(offset);
        }
        return -1;
    }

    /// Feeds the batch that `scan` has found to `producers`.
    static void take(BatchScan scan, Producers producers, long passedBefore, long expiredMs) {
        if (!scan.batch().hasProducerId() && !ProducerReset.is(scan.batch())) return;
        if (scan.batch().isControl()) scan.load();
        producers.take(scan.batch(), passedBefore);
        producers.replayed(scan.batch(), expiredMs);
    }

    Producers producers() {
        return producers;
    }

    /// On the log's loop.
    void dropCorruptSnapshots() {
        Log log = view.log;
        for (long offset : corrupt.subList(0, Math.min(corrupt.size(), Segments.RETIRED_PER_TURN))) {
            // A roll may have been writing the snapshot that looked corrupt.
            if (view.hasRolled() && offset > view.baseOffset(view.count() - 1)) continue;
            if (log.snapshots.has(offset)) log.snapshots.dropCorrupt(log.bench().disk, offset, log.losses());
        }
    }
}
