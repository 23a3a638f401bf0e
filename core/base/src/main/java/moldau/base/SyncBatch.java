package moldau.base;

import java.util.ArrayList;
import java.util.List;
import moldau.base.fault.DiskFault;

/// Syncs several files of one disk together. On ext4, every lone sync commits all inodes that have changed, which among
/// thousands of busy files writes many times the appended bytes. So the writeback of all files is started first, and
/// their syncs share a commit. All methods block.
public final class SyncBatch {
    /// So many files are open at a time.
    private static final int FILES_MAX = 32;
    /// From so many files on, one sync of the whole file system is cheaper.
    public static final int WHOLE_DISK_FILES_MIN = 256;

    private SyncBatch() {}

    /// Disturbs other writers of the file system as little as it can.
    ///
    /// @return the files that do not exist
    public static List<Path> run(Disk disk, List<Path> paths) {
        var missing = new ArrayList<Path>();
        for (int from = 0; from < paths.size(); from += FILES_MAX) {
            syncTogether(disk, paths.subList(from, Math.min(paths.size(), from + FILES_MAX)), missing);
        }
        return missing;
    }

    /// As [#run], in the least time, for a node that serves nobody.
    public static void runAll(Disk disk, List<Path> paths) {
        if (paths.size() >= WHOLE_DISK_FILES_MIN && disk.canSyncAll()) disk.syncAll();
        else run(disk, paths);
    }

    private static void syncTogether(Disk disk, List<Path> paths, List<Path> missing) {
        var files = new ArrayList<Disk.File>(paths.size());
        try {
            for (Path each : paths) {
                if (openIfThere(disk, each) instanceof Disk.File file) files.add(file);
                else missing.add(each);
            }
            if (files.size() > 1) files.forEach(Disk.File::startSync);
            files.forEach(Disk.File::sync);
        } finally {
            files.forEach(Disk.File::close);
        }
    }

    private static Disk.File openIfThere(Disk disk, Path path) {
        try {
            return disk.open(path, Disk.Mode.READ);
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.MISSING) throw fault;
            return null;
        }
    }
}
