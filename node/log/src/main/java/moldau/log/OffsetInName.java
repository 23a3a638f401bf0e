package moldau.log;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import moldau.base.Digits;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// An offset that is stored in the name of an empty file. Such a file needs no block, so a full disk can still take it.
///
/// A change is durable when the caller has synced the directory.
final class OffsetInName {
    static final long NONE = -1;

    private final String prefix;
    private final String suffix;
    private final Pattern name;

    OffsetInName(String prefix) {
        this(prefix, "");
    }

    OffsetInName(String prefix, String suffix) {
        this.prefix = prefix;
        this.suffix = suffix;
        this.name = Pattern.compile(Pattern.quote(prefix) + Digits.LONG + Pattern.quote(suffix));
    }

    /// @return [#NONE] if the directory has no such file
    long read(Disk disk, Path directory) {
        return read(files(disk, directory).stream().map(Path::name).toList());
    }

    /// As above, for a caller that has the names of the directory's files.
    long read(Collection<String> names) {
        return names.stream().filter(this::matches)
                .mapToLong(each -> Long.parseLong(each.substring(prefix.length(), each.length() - suffix.length())))
                .max().orElse(NONE);
    }

    /// An earlier file is renamed, so that a crash leaves one of the two offsets.
    ///
    /// @return false if the file system has no room even for the name
    boolean write(Disk disk, Path directory, long offset) {
        return write(disk, directory, offset, files(disk, directory));
    }

    /// As [#write], for an event loop, which cannot afford to list the directory.
    ///
    /// @param before what is stored now, or [#NONE]
    boolean replace(Disk disk, Path directory, long before, long offset) {
        Path earlier = directory.child(prefix + before + suffix);
        return write(disk, directory, offset, before != NONE && disk.exists(earlier) ? List.of(earlier) : List.of());
    }

    private boolean write(Disk disk, Path directory, long offset, List<Path> earlier) {
        assert offset >= 0 : offset;
        Path wanted = directory.child(prefix + offset + suffix);
        try {
            if (earlier.isEmpty()) disk.open(wanted, Disk.Mode.CREATE).close();
            else if (!earlier.contains(wanted)) disk.rename(earlier.getFirst(), wanted);
            return true;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            return false;
        }
    }

    void delete(Disk disk, Path directory) {
        files(disk, directory).forEach(disk::delete);
    }

    private List<Path> files(Disk disk, Path directory) {
        return disk.list(directory).stream().filter(each -> matches(each.name())).toList();
    }

    boolean matches(String file) {
        return file.startsWith(prefix) && name.matcher(file).matches();
    }
}
