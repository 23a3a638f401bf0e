package moldau.log.journal;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.WorkLock;
import moldau.base.fault.DiskFault;

/// The files `moldau-journal-N` of a log directory. They are filled with zeros beforehand, so that a block changes
/// nothing else in the file system, and its flush is one write. All methods block, on any thread.
public final class JournalFiles {
    private static final String PREFIX = "moldau-journal-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "\\d+");
    /// The journal grows only while so many times its size is free.
    private static final int FREE_SPACE_FACTOR = 10;
    private static final int ZEROS_BYTES = 256 << 10;

    private final Disk disk;
    private final int fileBytes;
    /// They stay open, because Linux tells a failed writeback only to descriptors that were open by then.
    private final Map<Integer, Disk.File> files = new ConcurrentSkipListMap<>();
    private final WorkLock making;
    private volatile boolean isClosed;

    JournalFiles(Disk disk, int fileBytes) {
        this.disk = disk;
        this.fileBytes = fileBytes;
        this.making = new WorkLock(disk);
    }

    /// The journal's files that a log directory has.
    public static List<Path> in(Disk disk) {
        return disk.list(Path.ROOT).stream().filter(each -> NAME.matcher(each.name()).matches()).toList();
    }

    /// @return false if there is too little room, or the journal is closed
    boolean make(int number) {
        return making.call(() -> {
            if (isClosed || disk.usableBytes() < FREE_SPACE_FACTOR * (files.size() + 1L) * fileBytes) return false;
            Path path = path(number);
            try {
                fill(path);
                disk.syncDirectory(Path.ROOT);
                files.put(number, disk.open(path, Disk.Mode.WRITE));
                if (isClosed) close();
                return true;
            } catch (DiskFault fault) {
                if (fault.kind() != DiskFault.Kind.FULL) throw fault;
                disk.delete(path);
                return false;
            }
        });
    }

    private static Path path(int number) {
        return Path.ROOT.child(PREFIX + number);
    }

    /// The directory needs no sync, because a file that comes back has only true entries.
    void delete(int number) {
        making.run(() -> {
            if (isClosed) return;
            files.remove(number).close();
            disk.delete(path(number));
        });
    }

    private void fill(Path path) {
        try (Disk.File file = disk.open(path, Disk.Mode.CREATE)) {
            ByteBuffer zeros = ByteBuffer.allocate(Math.min(ZEROS_BYTES, fileBytes));
            for (int at = 0; at < fileBytes; at += zeros.capacity()) file.write(at, zeros.clear());
            // The kernel has cached the zeros in large units, and would write a whole one for each block.
            file.evict(0);
        }
    }

    /// Makes a block durable.
    ///
    /// @return false if the file system has no room, as one that copies on write may not
    boolean write(int number, int position, ByteBuffer block) {
        Disk.File file = files.get(number);
        try {
            file.write(position, block);
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            return false;
        }
        file.sync();
        return true;
    }

    /// Does not block.
    void close() {
        isClosed = true;
        files.values().forEach(Disk.File::close);
    }

    /// Waits for a file that is being made, so that none is left.
    void closeAndDelete() {
        making.run(() -> {
            close();
            deleteAll(disk);
        });
    }

    static void deleteAll(Disk disk) {
        in(disk).forEach(disk::delete);
        disk.syncDirectory(Path.ROOT);
    }
}
