package moldau.base.objectstore;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// Objects as files below a folder, with the slashes of their keys as folders.
///
/// The folder itself is never made: if a mount is missing, copies must not land on the disk below it.
public final class FolderStore implements ObjectStore {
    private static final String UNFINISHED = ".part";
    private static final int BUFFER_BYTES = 256 << 10;

    private final Disk disk;

    public FolderStore(Disk disk) {
        this.disk = disk;
    }

    private <T> T inFolder(Supplier<T> call) {
        try {
            if (disk.isDirectory(Path.ROOT)) return call.get();
        } catch (DiskFault fault) {
            throw new StoreFault(fault.getMessage(), fault);
        }
        throw new StoreFault("the directory " + disk.dir() + " does not exist: create or mount it", null);
    }

    private void run(Runnable call) {
        inFolder(() -> {
            call.run();
            return null;
        });
    }

    @Override
    public Upload upload(String key) {
        return begin(key, key);
    }

    @Override
    public Upload upload(String key, String writer) {
        return begin(key, key + "." + writer);
    }

    @Override
    public boolean create(String key, String writer, ByteBuffer bytes) {
        try (FileUpload upload = begin(key, key + "." + writer)) {
            upload.write(bytes);
            return upload.finishIfAbsent();
        }
    }

    private FileUpload begin(String key, String unfinishedKey) {
        var path = new Path(key);
        return inFolder(() -> {
            make(path.parent());
            hideTopFolder(key);
            return new FileUpload(path, disk.open(new Path(unfinishedKey + UNFINISHED), Disk.Mode.CREATE));
        });
    }

    private void make(Path folder) {
        if (folder.equals(Path.ROOT) || disk.isDirectory(folder)) return;
        make(folder.parent());
        disk.createDirectory(folder);
    }

    /// The store's own folder may be shared with other programs, so only what is written into is made private.
    private void hideTopFolder(String key) {
        int slash = key.indexOf('/');
        if (slash > 0) disk.makePrivate(new Path(key.substring(0, slash)));
    }

    private final class FileUpload implements Upload {
        private final Path path;
        private final Disk.File file;
        private long size;
        private boolean isClosed;

        FileUpload(Path path, Disk.File file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public void write(ByteBuffer bytes) {
            // The JDK keeps a direct buffer for each thread, as large as the largest piece it wrote from the heap.
            while (bytes.hasRemaining()) {
                int piece = Math.min(bytes.remaining(), BUFFER_BYTES);
                run(() -> file.write(size, bytes.slice(bytes.position(), piece)));
                bytes.position(bytes.position() + piece);
                size += piece;
            }
        }

        @Override
        public void finish() {
            run(() -> {
                file.sync();
                disk.rename(file.path(), path);
                settle();
            });
        }

        boolean finishIfAbsent() {
            return inFolder(() -> {
                file.sync();
                if (!disk.renameIfAbsent(file.path(), path)) return false;
                settle();
                return true;
            });
        }

        private void settle() {
            // Another upload may have made the folders above, and not have synced them yet.
            for (Path at = path; !at.equals(Path.ROOT); at = at.parent()) disk.syncDirectory(at.parent());
            isClosed = true;
            file.close();
        }

        @Override
        public void close() {
            if (isClosed) return;
            isClosed = true;
            try {
                file.close();
                disk.delete(file.path());
            } catch (DiskFault _) {
                // The unfinished file is removed later, when its key is deleted.
            }
        }
    }

    @Override
    public ByteBuffer read(String key, long position, int bytes) {
        return inFolder(() -> {
            try (Disk.File file = disk.open(new Path(key), Disk.Mode.READ)) {
                var all = ByteBuffer.allocate(Math.clamp(file.size() - position, 0, bytes));
                for (int at = 0; at < all.limit(); at += BUFFER_BYTES) {
                    ByteBuffer piece = all.slice(at, Math.min(BUFFER_BYTES, all.limit() - at));
                    file.read(position + at, piece);
                    if (piece.hasRemaining()) throw new StoreFault(key + " shrank while it was read", null);
                }
                return all;
            } catch (DiskFault fault) {
                if (fault.kind() == DiskFault.Kind.MISSING) throw StoreFault.missing(fault.getMessage(), fault);
                throw fault;
            }
        });
    }

    @Override
    public void delete(String key) {
        var path = new Path(key);
        run(() -> {
            disk.delete(path);
            disk.delete(new Path(key + UNFINISHED));
            if (disk.isDirectory(path.parent())) disk.syncDirectory(path.parent());
        });
        try {
            for (Path at = path.parent(); !at.equals(Path.ROOT); at = at.parent()) disk.delete(at);
        } catch (DiskFault _) {
            // Only empty folders can be deleted, so the cleanup stops at the first one that has content.
        }
    }

    @Override
    public List<String> list(String folder) {
        return files(folder).stream().filter(key -> !key.endsWith(UNFINISHED)).toList();
    }

    @Override
    public List<String> listUnfinished(String folder) {
        return files(folder).stream().filter(key -> key.endsWith(UNFINISHED))
                .map(key -> key.substring(0, key.length() - UNFINISHED.length())).toList();
    }

    @Override
    public List<String> folders(String folder) {
        return files(folder).stream().filter(key -> inFolder(() -> disk.isDirectory(new Path(key))))
                .map(key -> key + "/").toList();
    }

    @Override
    public Map<String, Long> sizesBelow(String folder) {
        var sizes = new HashMap<String, Long>();
        for (String key : list(folder)) {
            var path = new Path(key);
            if (inFolder(() -> disk.isDirectory(path))) {
                sizes.putAll(sizesBelow(key + "/"));
                continue;
            }
            try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
                sizes.put(key, file.size());
            } catch (DiskFault _) {
                // A file that was just deleted, or cannot be opened, is not an object that anybody can read.
            }
        }
        return sizes;
    }

    private List<String> files(String folder) {
        return inFolder(() -> disk.list(new Path(folder.replaceFirst("/$", ""))).stream()
                .map(Path::text).toList());
    }

    @Override
    public String toString() {
        return "directory " + disk.dir();
    }
}
