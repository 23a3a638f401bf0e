package moldau.log;

import java.util.List;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// The disk as it is seen by the jobs that work in a log's directory off the event loop.
///
/// They know files by their paths, and can still be running when the log is deleted and the next topic of that name has
/// the same paths. So the lease ends when the log gives up its directory, and the jobs then find no files at all. No
/// flush holds the lock, because the event loop takes it.
final class DirectoryLease implements Disk {
    private final Disk disk;
    private volatile boolean isOver;

    DirectoryLease(Disk disk) {
        this.disk = disk;
    }

    /// Renames the log's directory and ends the lease, with no call of a job in between.
    synchronized void endByRenaming(Path from, Path to) {
        disk.rename(from, to);
        end();
    }

    /// Does not wait for a call that is under way, because the disk may hang.
    void end() {
        isOver = true;
    }

    private void check(Path path) {
        if (isOver) throw new DiskFault(DiskFault.Kind.MISSING, "the log of " + path + " has left", null);
    }

    @Override
    public synchronized File open(Path path, Mode mode) {
        check(path);
        return disk.open(path, mode);
    }

    @Override
    public synchronized void rename(Path from, Path to) {
        check(from);
        disk.rename(from, to);
    }

    @Override
    public synchronized void delete(Path path) {
        if (!isOver) disk.delete(path);
    }

    @Override
    public synchronized void createDirectory(Path path) {
        check(path);
        disk.createDirectory(path);
    }

    @Override
    public synchronized boolean exists(Path path) {
        return !isOver && disk.exists(path);
    }

    @Override
    public synchronized List<Path> list(Path directory) {
        return isOver ? List.of() : disk.list(directory);
    }

    @Override
    public synchronized boolean isDirectory(Path path) {
        return !isOver && disk.isDirectory(path);
    }

    @Override
    public void syncDirectory(Path directory) {
        disk.syncDirectory(directory);
    }

    @Override
    public LogDir dir() {
        return disk.dir();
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
}
