package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.Task;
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
    private boolean isWritten;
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
        runAll(List.of(this));
    }

    /// Runs those of one disk together. The writeback of all their files is started first, with that of the segments,
    /// so that their syncs and the flushes that follow share the file system's commits. Blocks.
    public static void runAll(List<ResumePointWrite> writes) {
        for (ResumePointWrite each : writes) each.unlessGone(each::write);
        for (ResumePointWrite each : writes) if (each.isWritten) each.unlessGone(each::sync);
    }

    private void unlessGone(Task step) {
        try {
            step.run();
        } catch (DiskFault fault) {
            // The segment or the whole log may have left meanwhile.
            if (fault.kind() != DiskFault.Kind.MISSING) throw fault;
        }
    }

    boolean isStored() {
        return isStored;
    }

    private List<Path> indexes() {
        var indexes = new ArrayList<Path>();
        if (prefix.offsetEntries() > 0) indexes.add(prefix.path(directory, SegmentFiles.INDEX));
        if (prefix.timeEntries() > 0) indexes.add(prefix.path(directory, SegmentFiles.TIME_INDEX));
        if (prefix.aborts() > 0) indexes.add(prefix.path(directory, SegmentFiles.TXN_INDEX));
        return indexes;
    }

    private void write() {
        with(prefix.path(directory, SegmentFiles.LOG), Disk.File::startSync);
        for (Path each : indexes()) with(each, Disk.File::startSync);
        var point = new ResumePoint(prefix, prefix.fingerprint(disk, directory), unstable);
        isWritten = hasRoomFor(Disk.Mode.CREATE, file -> {
            point.write(file, producers);
            file.startSync();
        });
    }

    private void sync() {
        for (Path each : indexes()) with(each, Disk.File::sync);
        isStored = hasRoomFor(Disk.Mode.READ, Disk.File::sync);
    }

    private void with(Path path, Consumer<Disk.File> use) {
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            use.accept(file);
        }
    }

    /// Uses the file of the next resume point, and deletes it if the disk is full.
    private boolean hasRoomFor(Disk.Mode mode, Consumer<Disk.File> use) {
        Path next = directory.child(ResumePoint.NEXT_FILE);
        try (Disk.File file = disk.open(next, mode)) {
            use.accept(file);
            return true;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
        disk.delete(next);
        return false;
    }
}
