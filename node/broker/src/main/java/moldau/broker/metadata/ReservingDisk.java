package moldau.broker.metadata;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// The disk of the metadata log, with room that the partitions on the same file system cannot take. A node ends when it
/// cannot write its metadata, and could then neither hand over its partitions nor delete a topic.
///
/// The room is a file. A write that finds the disk full cuts a piece off that file and is tried again. The pieces are
/// small, because producers compete for every block that becomes free. Any thread may use this.
public final class ReservingDisk implements Disk {
    static final Path RESERVE = new Path("moldau.reserve");

    private static final int PIECE_BYTES = 8 << 10;
    private static final int REFILL_BYTES = 1 << 20;
    /// The reserve is at most the disk's size divided by this.
    private static final int DISK_PARTS = 20;

    private final Disk disk;
    private final long wantedBytes;
    private long heldBytes;

    private ReservingDisk(Disk disk, long wantedBytes) {
        this.disk = disk;
        this.wantedBytes = wantedBytes;
    }

    /// Sets the room aside, as far as the disk has it. Blocks.
    ///
    /// @param bytes 0 for no reserve
    public static Disk of(Disk disk, long bytes) {
        if (bytes == 0) return disk;
        var it = new ReservingDisk(disk, Math.min(bytes, disk.totalBytes() / DISK_PARTS));
        if (disk.exists(RESERVE)) {
            try (File file = disk.open(RESERVE, Mode.WRITE)) {
                if (file.size() > it.wantedBytes) file.truncate(it.wantedBytes);
                it.heldBytes = file.size();
            }
        }
        boolean hasGrown = true;
        while (hasGrown) hasGrown = it.refill();
        return it;
    }

    /// Returns whether the reserve has grown. It never takes the last free space.
    private synchronized boolean refill() {
        if (heldBytes >= wantedBytes || disk.usableBytes() < 2 * wantedBytes) return false;
        try (File file = disk.open(RESERVE, Mode.WRITE)) {
            int bytes = (int) Math.min(REFILL_BYTES, wantedBytes - heldBytes);
            file.write(heldBytes, ByteBuffer.allocate(bytes));
            heldBytes += bytes;
            return true;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            return false;
        }
    }

    /// Returns false if the reserve is used up.
    private synchronized boolean release(long bytes) {
        if (heldBytes == 0) return false;
        heldBytes = Math.max(0, heldBytes - bytes);
        try (File file = disk.open(RESERVE, Mode.WRITE)) {
            if (file.size() > heldBytes) file.truncate(heldBytes);
        }
        return true;
    }

    private <T> T withRoom(long bytes, Supplier<T> attempt) {
        while (true) {
            try {
                return attempt.get();
            } catch (DiskFault fault) {
                if (fault.kind() != DiskFault.Kind.FULL || !release(bytes + PIECE_BYTES)) throw fault;
            }
        }
    }

    private void runWithRoom(long bytes, Runnable attempt) {
        withRoom(bytes, () -> {
            attempt.run();
            return null;
        });
    }

    @Override
    public File open(Path path, Mode mode) {
        return mode == Mode.READ ? disk.open(path, mode) : new ReservingFile(withRoom(0, () -> disk.open(path, mode)));
    }

    @Override
    public void rename(Path from, Path to) {
        runWithRoom(0, () -> disk.rename(from, to));
    }

    @Override
    public void createDirectory(Path path) {
        runWithRoom(0, () -> disk.createDirectory(path));
    }

    @Override
    public LogDir dir() {
        return disk.dir();
    }

    @Override
    public boolean hasFilesToSpare() {
        return disk.hasFilesToSpare();
    }

    @Override
    public void delete(Path path) {
        disk.delete(path);
    }

    @Override
    public boolean exists(Path path) {
        return disk.exists(path);
    }

    @Override
    public List<Path> list(Path directory) {
        return disk.list(directory);
    }

    @Override
    public boolean isDirectory(Path path) {
        return disk.isDirectory(path);
    }

    @Override
    public void makeReadOnly(Path path) {
        disk.makeReadOnly(path);
    }

    @Override
    public void syncDirectory(Path directory) {
        disk.syncDirectory(directory);
    }

    @Override
    public void lock() {
        disk.lock();
    }

    @Override
    public void unlock() {
        disk.unlock();
    }

    @Override
    public long usableBytes() {
        return disk.usableBytes();
    }

    @Override
    public String fileSystem() {
        return disk.fileSystem();
    }

    @Override
    public long usedBytes() {
        return disk.usedBytes();
    }

    @Override
    public long totalBytes() {
        return disk.totalBytes();
    }

    private final class ReservingFile implements File {
        private final File file;

        ReservingFile(File file) {
            this.file = file;
        }

        @Override
        public void write(long position, ByteBuffer bytes) {
            write(position, new ByteBuffer[] {bytes}, 1);
        }

        /// An attempt may write a part before it fails, so each one gets buffers of its own.
        @Override
        public void write(long position, ByteBuffer[] bytes, int count) {
            runWithRoom(Arrays.stream(bytes, 0, count).mapToLong(ByteBuffer::remaining).sum(), () -> file.write(
                    position, Arrays.stream(bytes, 0, count).map(ByteBuffer::duplicate).toArray(ByteBuffer[]::new),
                    count));
            for (int i = 0; i < count; i++) bytes[i].position(bytes[i].limit());
        }

        @Override
        public void extend(long size) {
            runWithRoom(0, () -> file.extend(size));
        }

        /// Also refills the reserve, which may block here because a sync never runs on an event loop.
        @Override
        public void sync() {
            file.sync();
            refill();
        }

        @Override
        public void evict(long position) {
            file.evict(position);
        }

        @Override
        public Path path() {
            return file.path();
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer into) {
            return file.read(position, into);
        }

        @Override
        public void truncate(long size) {
            file.truncate(size);
        }

        @Override
        public long modifiedWallMs() {
            return file.modifiedWallMs();
        }

        @Override
        public Slice slice(long position, int bytes) {
            return file.slice(position, bytes);
        }

        @Override
        public void close() {
            file.close();
        }
    }
}
