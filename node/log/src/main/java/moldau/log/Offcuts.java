package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.log.OpeningAction.OnCut;

/// Cuts off what an [Opening] does not take for a part of the log, and keeps it in `.log.cut` files, for people.
final class Offcuts {
    private static final int PIECE_BYTES = 1 << 20;

    private final OpeningScene scene;
    private final Workbench bench;
    private long bytes;
    private int segmentCount;

    Offcuts(OpeningScene scene) {
        this.scene = scene;
        this.bench = scene.bench;
    }

    long bytes() {
        return bytes;
    }

    int segmentCount() {
        return segmentCount;
    }

    /// Comes before each cut.
    ///
    /// @param readableEnd the offset up to which the log can still be read afterwards
    /// @throws DiskFault of kind ROTTEN if the log must not lose these batches
    void permit(long readableEnd, String damage) {
        var found = FindingSet.NONE.and(Finding.COMMITTED_METADATA, readableEnd < scene.stakes.committedEnd());
        if (scene.decide(OnCut.class, found) == OnCut.REFUSE) throw new DiskFault(DiskFault.Kind.ROTTEN, damage, null);
    }

    /// Cuts a file of `size` bytes off after the batches that `segment` has noted.
    void cutRest(Segment segment, int size) {
        int good = segment.size(bench);
        assert good < size : good;
        bytes += size - good;
        Disk.File from = bench.reading(segment.log);
        ByteBuffer piece = ByteBuffer.allocate(Math.min(size - good, PIECE_BYTES));
        ByteBuffer zeros = ByteBuffer.allocate(piece.capacity());
        try (Disk.File aside = scene.disk.open(asideOf(segment), Disk.Mode.CREATE)) {
            for (long at = good; at < size; at += piece.capacity()) {
                from.read(at, piece.clear());
                // A segment that Apache Kafka has preallocated ends with up to a gigabyte of zeros.
                if (piece.flip().equals(zeros) && at > good) break;
                aside.write(at - good, piece);
            }
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
        bench.writing(segment.log).truncate(good);
        scene.log.durable().directoryChanged();
    }

    private Path asideOf(Segment segment) {
        Path path = segment.path(SetAsideFiles.CUT);
        scene.names.add(path.name());
        return path;
    }

    /// Takes the segments from index `from` on out of the log.
    void cutSegments(int from) {
        assert from > 0 : "the log would have no segment";
        Segments segments = scene.segments;
        List<Path> files = new ArrayList<>();
        while (segments.count() > from) {
            Segment dropped = segments.active();
            scene.log.snapshots.retire(scene.disk, dropped.baseOffset, files);
            dropped.closeFiles(bench);
            if (scene.disk.exists(dropped.log.path)) scene.disk.rename(dropped.log.path, asideOf(dropped));
            dropped.retire(bench, files);
            segmentCount++;
            segments.removeLast();
        }
        new Removal(scene.disk, files, 0).run();
        scene.log.durable().directoryChanged();
    }
}
