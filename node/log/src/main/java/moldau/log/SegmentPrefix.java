package moldau.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.wire.batch.Batch;

/// What a [Segment] knew when it had `bytes`: all that [Segment#note] would find out again by reading them. It is
/// stored as its components, in their order.
///
/// @param endOffset the offset after these bytes
/// @param abortsChecksum as [TxnIndex#checksum]
record SegmentPrefix(
        long baseOffset, long endOffset, int bytes, int lastBatchPosition,
        int offsetEntries, int timeEntries, int bytesSinceEntry, int aborts, long abortsChecksum,
        long firstTimestampMs, long maxTimestampMs, long maxTimestampOffset, int maxTimestampPosition,
        int ordinaryFrom) {
    static final int BYTES = 6 * Long.BYTES + 8 * Integer.BYTES;

    static SegmentPrefix read(ByteBuffer in) {
        return new SegmentPrefix(in.getLong(), in.getLong(), in.getInt(), in.getInt(),
            in.getInt(), in.getInt(), in.getInt(), in.getInt(), in.getLong(),
            in.getLong(), in.getLong(), in.getLong(), in.getInt(),
            in.getInt());
    }

    void write(ByteBuffer out) {
        out.putLong(baseOffset).putLong(endOffset).putInt(bytes).putInt(lastBatchPosition)
            .putInt(offsetEntries).putInt(timeEntries).putInt(bytesSinceEntry).putInt(aborts).putLong(abortsChecksum)
            .putLong(firstTimestampMs).putLong(maxTimestampMs).putLong(maxTimestampOffset).putInt(maxTimestampPosition)
            .putInt(ordinaryFrom);
    }

    /// A checksum of what the files have where the prefix ends: the header of the last batch, and the last entry of
    /// both indexes. The header has an offset and an epoch, so it stands for all batches before it (I13). Blocks.
    int fingerprint(Disk disk, Path directory) {
        var crc = new CRC32C();
        int headerBytes = Math.min(Batch.HEADER_SIZE, bytes - lastBatchPosition);
        crc.update(piece(disk, path(directory, SegmentFiles.LOG), lastBatchPosition, headerBytes));
        crc.update(lastEntry(disk, path(directory, SegmentFiles.INDEX), offsetEntries, OffsetIndex.ENTRY_BYTES));
        crc.update(lastEntry(disk, path(directory, SegmentFiles.TIME_INDEX), timeEntries, TimeIndex.ENTRY_BYTES));
        return (int) crc.getValue();
    }

    Path path(Path directory, String suffix) {
        return SegmentFiles.path(directory, baseOffset, suffix);
    }

    private static ByteBuffer lastEntry(Disk disk, Path index, int entries, int entryBytes) {
        return entries == 0 ? ByteBuffer.allocate(0) : piece(disk, index, (entries - 1L) * entryBytes, entryBytes);
    }

    private static ByteBuffer piece(Disk disk, Path path, long position, int bytes) {
        ByteBuffer piece = ByteBuffer.allocate(bytes);
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            file.read(position, piece);
        }
        return piece.flip();
    }
}
