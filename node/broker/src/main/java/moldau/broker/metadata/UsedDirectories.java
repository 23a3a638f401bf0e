package moldau.broker.metadata;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.log.SmallFile;

/// A file beside the metadata log that lists the other log directories of the last start, one on each line. It tells
/// a disk that was added from a volume that is not mounted: both are empty directories. All methods block.
final class UsedDirectories {
    static final Path FILE = new Path("moldau-log-dirs");

    private final Disk disk;
    private final Set<String> paths = new TreeSet<>();

    UsedDirectories(Disk metadata) {
        this.disk = metadata;
        String text = SmallFile.text(metadata, FILE);
        if (text != null) text.lines().forEach(paths::add);
    }

    boolean has(LogDir dir) {
        return paths.contains(dir.path());
    }

    void replaceWith(Set<LogDir> dirs) {
        Set<String> next = dirs.stream().map(LogDir::path).collect(Collectors.toCollection(TreeSet::new));
        if (next.equals(paths)) return;
        try {
            SmallFile.replace(disk, FILE, next.stream().map(each -> each + "\n").collect(Collectors.joining()));
        } catch (DiskFault fault) {
            // A node must be able to start on a full disk. The next start tries again.
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
    }
}
