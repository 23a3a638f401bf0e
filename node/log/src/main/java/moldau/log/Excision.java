package moldau.log;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// Takes corrupt bytes out of a segment's file, which leaves missing offsets as compaction does. Blocks.
///
/// A copy without those bytes replaces the file, so a crash leaves one of the two. The bytes are appended to a
/// `.log.corrupt` file, for whoever wants to save records from them.
final class Excision {
    private static final int PIECE_BYTES = 1 << 20;

    private final Workbench bench;
    private final Segment segment;

    Excision(Workbench bench, Segment segment) {
        this.bench = bench;
        this.segment = segment;
    }

    /// Removes the bytes `[from, to)` of a file that has `size`.
    ///
    /// @throws DiskFault of kind FULL if there is no room for the copy; the segment is unchanged then
    void remove(int from, int to, int size) {
        Disk disk = bench.disk;
        if (disk.usableBytes() < size) {
            throw new DiskFault(DiskFault.Kind.FULL, "no space for a repaired copy of " + segment.log.path, null);
        }
        Path temporary = segment.path(SegmentFiles.LOG + SmallFile.TEMPORARY);
        try (Disk.File copy = disk.open(temporary, Disk.Mode.CREATE);
                Disk.File corrupt = disk.open(segment.path(SetAsideFiles.CORRUPT), Disk.Mode.WRITE)) {
            append(0, from, copy);
            append(to, size, copy);
            copy.sync();
            append(from, to, corrupt);
        }
        segment.unseal(bench);
        bench.close(segment.log);
        disk.rename(temporary, segment.log.path);
        disk.syncDirectory(segment.directory);
    }

    private void append(int from, int to, Disk.File target) {
        ByteBuffer piece = ByteBuffer.allocate(Math.min(to - from, PIECE_BYTES));
        for (long at = from; at < to; at += piece.capacity()) {
            bench.reading(segment.log).read(at, piece.clear().limit((int) Math.min(piece.capacity(), to - at)));
            target.write(target.size(), piece.flip());
        }
    }
}
