package moldau.log;

import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// Syncs the indexes of the active segment, and writes the next [ResumePoint]. It is captured on the log's loop and
/// runs off it. The batches are left to an ordinary [Flush], so that no write that waits for one has to wait for this
/// too.
public final class ResumePointWrite {
    final SegmentPrefix prefix;
    /// How often the log's directory had changed when it was captured.
    final int directoryChanges;
    private final Disk disk;
    private final Path directory;
    private final FrozenProducers producers;
    private final List<Transactions.Ended> unstable;
    private boolean isStored;

    ResumePointWrite(Log log, SegmentPrefix prefix) {
        this.prefix = prefix;
        this.directoryChanges = log.durable().directoryChanges();
        this.disk = log.durable().lease();
        this.directory = log.directory();
        this.producers = log.producers().freeze();
        this.unstable = log.producers().transactions.ended();
    }

    /// Blocks. On any thread, once. A failure is final, as that of a [Flush].
    public void run() {
        Path next = directory.child(ResumePoint.NEXT_FILE);
        try {
            if (prefix.offsetEntries() > 0) sync(SegmentFiles.INDEX);
            if (prefix.timeEntries() > 0) sync(SegmentFiles.TIME_INDEX);
            if (prefix.aborts() > 0) sync(SegmentFiles.TXN_INDEX);
            isStored = write(next, new ResumePoint(prefix, prefix.fingerprint(disk, directory), unstable));
            if (!isStored) disk.delete(next);
        } catch (DiskFault fault) {
            // The segment or the whole log may have left meanwhile.
            if (fault.kind() != DiskFault.Kind.MISSING) throw fault;
        }
    }

    boolean isStored() {
        return isStored;
    }

    private void sync(String suffix) {
        try (Disk.File file = disk.open(prefix.path(directory, suffix), Disk.Mode.READ)) {
            file.sync();
        }
    }

    /// @return false if the disk is full
    private boolean write(Path path, ResumePoint point) {
        try (Disk.File file = disk.open(path, Disk.Mode.CREATE)) {
            point.write(file, producers);
            file.sync();
            return true;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            return false;
        }
    }
}
