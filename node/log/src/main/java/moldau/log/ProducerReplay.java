package moldau.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.wire.batch.ProducerReset;

/// The one way to find the state of a log's producers as of an offset: from the newest good snapshot or
/// [ResumePoint], and the batches after it. It is made by the log's owner, and reads on any thread.
final class ProducerReplay {
    private final Log log;
    private final SegmentRow segments;
    private final Path directory;
    private final long[] snapshots;
    private final List<Snapshots.Queued> queued;
    /// Null if the log has none.
    private final SegmentPrefix resumePoint;
    private final long passedBefore;
    private final long expiredMs;
    private final Producers producers = new Producers();
    private final List<Long> corrupt = new ArrayList<>(0);
    /// The segment that is being read; -1 before the snapshot was.
    private int at = -1;
    private int position;
    private long cleanEnd;

    ProducerReplay(LogView view) {
        this(view.log, view, view.log.cleanEnd());
    }

    private ProducerReplay(Log log, SegmentRow segments, long cleanEnd) {
        this.log = log;
        this.segments = segments;
        this.directory = log.directory();
        this.snapshots = log.snapshots.offsets().descendingSet().stream().mapToLong(Long::longValue).toArray();
        this.queued = log.snapshots.queue();
        this.resumePoint = log.resumePoints().current();
        this.cleanEnd = cleanEnd;
        this.passedBefore = log.knownProducers().passedBefore();
        this.expiredMs = log.knownProducers().expiredMs();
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

    /// The producers as of `upTo`, for a caller that owns the log and may block.
    static Producers now(Log log, Workbench bench, long upTo, long cleanEnd) {
        var replay = new ProducerReplay(log, log.segments, cleanEnd);
        while (!replay.readPiece(bench, upTo));
        for (long offset : replay.corrupt) log.snapshots.dropCorrupt(bench.disk, offset, log.losses());
        return replay.producers;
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
        for (; at < segments.count() && segments.baseOffset(at) < upTo; at++) {
            Segment segment = segments.open(at);
            BatchScan scan = segment.scan(bench, position, segment.size(bench));
            left -= BatchScan.LOOKUP_BYTES;
            while (scan.next() && scan.batch().baseOffset() < upTo) {
                take(scan);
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
        long asOf = readResumePoint(bench.disk, upTo) ? resumePoint.endOffset() : readSnapshot(bench.disk, upTo);
        // Compaction stops before open transactions, so all those of a snapshot below its end have ended. Their markers
        // may be gone, and then nothing would end them again. One that has more records begins anew with those.
        if (asOf < cleanEnd) producers.endTransactions();
        long from = Math.max(asOf, segments.baseOffset(0));
        at = segments.indexOf(from);
        Segment first = segments.open(at);
        if (from < upTo && from > first.baseOffset) position = first.find(bench, from, first.size(bench));
        return from < upTo;
    }

    /// A broker that was killed truncates many logs when it returns, and would otherwise read their segments after all.
    ///
    /// @return false if there is none that is nearer to `upTo` than all snapshots
    private boolean readResumePoint(Disk disk, long upTo) {
        boolean isNearest = resumePoint != null && resumePoint.endOffset() <= upTo
            && resumePoint.baseOffset() >= Math.max(cleanEnd, segments.baseOffset(0))
            && Arrays.stream(snapshots).noneMatch(each -> each >= resumePoint.endOffset() && each <= upTo);
        return isNearest && read(disk, directory.child(ResumePoint.FILE), producers, file -> {
            ResumePoint stored = ResumePoint.read(file);
            if (!stored.prefix().equals(resumePoint)) throw new Malformed("the resume point has moved meanwhile");
            stored.readProducers(file, producers);
        });
    }

    /// @return its offset; -1 if there is none
    private long readSnapshot(Disk disk, long upTo) {
        for (long offset : snapshots) {
            if (offset > upTo) continue;
            if (copyQueued(offset)) return offset;
            if (read(disk, SegmentFiles.path(directory, offset, ProducerSnapshot.SUFFIX), producers)) return offset;
            corrupt.add(offset);
        }
        return -1;
    }

    private boolean copyQueued(long offset) {
        for (Snapshots.Queued each : queued) {
            if (each.offset() != offset) continue;
            each.producers().copyInto(producers);
            return true;
        }
        return false;
    }

    /// @return false if the snapshot is missing or corrupt; `into` is empty then
    static boolean read(Disk disk, Path snapshot, Producers into) {
        return read(disk, snapshot, into, file -> ProducerSnapshot.read(file, into));
    }

    private static boolean read(Disk disk, Path path, Producers into, Consumer<Disk.File> reader) {
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            reader.accept(file);
            return true;
        } catch (Malformed _) {
            into.clear();
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.MISSING) throw fault;
        }
        return false;
    }

    private void take(BatchScan scan) {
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
        for (long offset : corrupt.subList(0, Math.min(corrupt.size(), Segments.RETIRED_PER_TURN))) {
            log.snapshots.dropCorrupt(log.bench().disk, offset, log.losses());
        }
    }
}
