package moldau.test;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.base.Path;

/// An open file of a [MemoryDisk]. Closing it has nothing to release.
record MemoryFile(Path path, MemoryContent content) implements Disk.File {
    private record Range(Disk.File file, long position, int bytes) implements Disk.Slice {
        @Override
        public void release() {}
    }

    @Override
    public long size() {
        return content.size();
    }

    @Override
    public void write(long position, ByteBuffer bytes) {
        content.write(position, bytes);
    }

    @Override
    public void write(long position, ByteBuffer[] bytes, int count) {
        long at = position;
        for (int i = 0; i < count; i++) {
            int size = bytes[i].remaining();
            content.write(at, bytes[i]);
            at += size;
        }
    }

    @Override
    public int read(long position, ByteBuffer into) {
        return content.read(position, into);
    }

    @Override
    public void truncate(long size) {
        content.truncate(size);
    }

    @Override
    public void extend(long size) {
        content.extend(size);
    }

    @Override
    public void sync() {}

    @Override
    public long modifiedWallMs() {
        return content.modifiedWallMs();
    }

    @Override
    public Disk.Slice slice(long position, int bytes) {
        return new Range(this, position, bytes);
    }

    @Override
    public void close() {}
}
