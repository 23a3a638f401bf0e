package moldau.test;

import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// A log directory on the heap. Every write counts as synced, and survives restarts of the node.
final class MemoryDisk implements Disk {
    /// The disk's capacity. A write beyond it fails, instead of an `OutOfMemoryError` ending the whole test run.
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;

    private final LogDir dir;
    private final LongSupplier wallMs;
    private final Directory root = new Directory(new TreeMap<>());
    private final AtomicLong usedBytes = new AtomicLong();

    /// A file or a subdirectory.
    sealed interface Entry permits Directory, MemoryContent {}

    private record Directory(TreeMap<String, Entry> entries) implements Entry {}

    MemoryDisk(LogDir dir, LongSupplier wallMs) {
        this.dir = dir;
        this.wallMs = wallMs;
    }

    @Override
    public LogDir dir() {
        return dir;
    }

    @Override
    public synchronized File open(Path path, Mode mode) {
        Entry entry = mode == Mode.READ ? find(path)
                : around(path, "open").computeIfAbsent(path.name(), _ -> new MemoryContent(this::charge, wallMs));
        if (entry == null) throw missing("open", path);
        if (!(entry instanceof MemoryContent content)) throw broken("open", path, "it is a directory");
        if (mode == Mode.CREATE) content.truncate(0);
        return new MemoryFile(path, content);
    }

    @Override
    public synchronized void rename(Path from, Path to) {
        assert from.parent().equals(to.parent()) : "renamed across directories";
        if (find(from) == null) throw missing("rename", from);
        if (from.equals(to)) return;
        delete(to);
        TreeMap<String, Entry> entries = around(from, "rename");
        entries.put(to.name(), entries.remove(from.name()));
    }

    @Override
    public synchronized void delete(Path path) {
        switch (find(path)) {
            case null -> {
                return;
            }
            case Directory(var entries) when !entries.isEmpty() -> throw broken("delete", path,
                    "the directory is not empty");
            case Directory _ -> {}
            case MemoryContent content -> content.deleted();
        }
        around(path, "delete").remove(path.name());
    }

    @Override
    public synchronized void createDirectory(Path path) {
        if (isDirectory(path)) return;
        if (exists(path)) throw broken("create directory", path, "a file with that name exists");
        around(path, "create directory").put(path.name(), new Directory(new TreeMap<>()));
    }

    @Override
    public synchronized boolean exists(Path path) {
        return find(path) != null;
    }

    @Override
    public synchronized List<Path> list(Path directory) {
        return find(directory) instanceof Directory(var entries)
                ? entries.keySet().stream().map(directory::child).toList() : List.of();
    }

    @Override
    public synchronized boolean isDirectory(Path path) {
        return find(path) instanceof Directory;
    }

    @Override
    public void syncDirectory(Path directory) {}

    /// No lock is needed, because only one node can reach this disk.
    @Override
    public void lock() {}

    @Override
    public void unlock() {}

    @Override
    public long usableBytes() {
        return BYTES_MAX - usedBytes.get();
    }

    @Override
    public long totalBytes() {
        return BYTES_MAX;
    }

    @Override
    public String toString() {
        return dir.path();
    }

    /// @param bytes negative for what is given back
    private void charge(long bytes) {
        if (usedBytes.addAndGet(bytes) <= BYTES_MAX || bytes <= 0) return;
        usedBytes.addAndGet(-bytes);
        throw new DiskFault(DiskFault.Kind.FULL, "the data of this node has filled half of the heap, "
                + (BYTES_MAX >> 20) + " MB: store it on disk with inFolder(...), or raise -Xmx", null);
    }

    /// @return null if there is none
    private Entry find(Path path) {
        if (path.equals(Path.ROOT)) return root;
        return find(path.parent()) instanceof Directory(var entries) ? entries.get(path.name()) : null;
    }

    /// The entries of the directory that `path` lies in.
    private TreeMap<String, Entry> around(Path path, String doing) {
        if (find(path.parent()) instanceof Directory(var entries)) return entries;
        throw missing(doing, path);
    }

    private DiskFault missing(String doing, Path path) {
        return new DiskFault(DiskFault.Kind.MISSING, "cannot " + doing + " " + dir + "/" + path + ": it does not exist",
                null);
    }

    private DiskFault broken(String doing, Path path, String why) {
        return new DiskFault(DiskFault.Kind.BROKEN, "cannot " + doing + " " + dir + "/" + path + ": " + why, null);
    }
}
