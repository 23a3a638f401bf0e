package moldau.test;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;

/// A real directory that tracks its open files, so that they can be closed when an embedded node is killed but the
/// process lives on.
final class FolderDisk implements Disk {
    private final Disk real;
    /// The references are weak, so files that the node no longer uses drop out of the set.
    private final Set<File> opened = Collections.newSetFromMap(new WeakHashMap<>());

    FolderDisk(Disk real) {
        this.real = real;
    }

    /// Closes all files and lets go of the lock. Nothing of the node runs any more.
    synchronized void abandon() {
        opened.forEach(File::close);
        opened.clear();
        real.unlock();
    }

    @Override
    public File open(Path path, Mode mode) {
        File file = real.open(path, mode);
        synchronized (this) {
            opened.add(file);
        }
        return file;
    }

    @Override
    public LogDir dir() {
        return real.dir();
    }

    @Override
    public boolean hasFilesToSpare() {
        return real.hasFilesToSpare();
    }

    @Override
    public void rename(Path from, Path to) {
        real.rename(from, to);
    }

    @Override
    public boolean renameIfAbsent(Path from, Path to) {
        return real.renameIfAbsent(from, to);
    }

    @Override
    public void delete(Path path) {
        real.delete(path);
    }

    @Override
    public void createDirectory(Path path) {
        real.createDirectory(path);
    }

    @Override
    public boolean exists(Path path) {
        return real.exists(path);
    }

    @Override
    public List<Path> list(Path directory) {
        return real.list(directory);
    }

    @Override
    public boolean isDirectory(Path path) {
        return real.isDirectory(path);
    }

    @Override
    public void makeReadOnly(Path path) {
        real.makeReadOnly(path);
    }

    @Override
    public void syncDirectory(Path directory) {
        real.syncDirectory(directory);
    }

    @Override
    public void lock() {
        real.lock();
    }

    @Override
    public void unlock() {
        real.unlock();
    }

    @Override
    public long usableBytes() {
        return real.usableBytes();
    }

    @Override
    public long usedBytes() {
        return real.usedBytes();
    }

    @Override
    public long totalBytes() {
        return real.totalBytes();
    }

    @Override
    public String toString() {
        return real.toString();
    }
}
