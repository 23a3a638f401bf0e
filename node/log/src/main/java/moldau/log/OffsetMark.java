package moldau.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.wire.Uuid;

/// A file in a log directory that holds one offset, and is overwritten in place. It has the offset and its complement,
/// eight bytes each, and then the `directory.id` as text, which voids it when the directory is formatted again. All
/// methods block.
public record OffsetMark(Disk disk, Path file, Uuid directoryId) {
    /// Returns 0 if the file is missing, torn or void.
    public long read() {
        ByteBuffer bytes = SmallFile.bytes(disk, file);
        if (bytes == null || bytes.remaining() < Long.BYTES) return 0;
        return bytes.equals(encode(bytes.getLong(0))) ? bytes.getLong(0) : 0;
    }

    /// @param isNew whether the file may not exist yet
    public void write(long offset, boolean isNew) {
        try (Disk.File open = disk.open(file, isNew ? Disk.Mode.CREATE : Disk.Mode.WRITE)) {
            open.write(0, encode(offset));
            open.sync();
        }
        if (isNew) disk.syncDirectory(Path.ROOT);
    }

    private ByteBuffer encode(long offset) {
        byte[] id = String.valueOf(directoryId).getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(2 * Long.BYTES + id.length).putLong(offset).putLong(~offset).put(id).flip();
    }
}
