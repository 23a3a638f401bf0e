package moldau.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.WorkLock;
import moldau.base.fault.DiskFault;
import moldau.log.journal.Key;

/// Everything one log has to sync, captured on its loop, run off it. After `run` returned the loop
/// calls [Log#flushed]. A failure is final: the directory goes offline and is never synced again
/// (I12).
///
/// Order: snapshots and epochs first, then the segments from the recovery point on, closed ones with their indexes,
/// then the journal's keys, then the directories. So the recovery point never passes something that a recovery from
/// there could not find, and no key is gone before its entries are in their segment.
public final class Flush {
    /// A sector.
    private static final int IN_PLACE_BYTES_MAX = 512;

    private final Disk disk;
    /// Two flushes of a log can overlap, as at a stop, and would write the same temporary files.
    private final WorkLock writing;
    private final Path directory;
    private final long upTo;
    private final int generation;
    final List<Path> files = new ArrayList<>(2);
    /// The active segment's file, if the event loop had it open. Opening it again costs half as much as the sync.
    private Disk.File activeFile;
    /// The names of the [RollMarkers] that are not needed once the files are synced.
    List<String> rollMarkers = List.of();
    /// Cuts of the log before it.
    int cuts;
    /// New text of the epochs' file, or null if the one there is right.
    String epochs;
    int epochsVersion;
    /// False where the file may come up empty, or as it was, if the power fails during this flush, because
    /// the recovery then finds the epochs in the batches. It is synced with the other files, which spares
    /// a stop with many logs a sync of its own for each.
    boolean syncsEpochs = true;
    /// What is written into the [TierStartFile], if anything, and whether the disk had room for it.
    long tierStart = TierStartFile.NONE;
    boolean isTierStartStored;
    boolean syncsDirectory;
    boolean syncsParent;
    /// How often the two, and `partition.metadata`, had changed when it was made.
    int directoryChanges;
    int parentChanges;
    int metadataChanges;
    /// False if the disk had no room for the epochs' file. What is in the log is on the platter then,
    /// but recovery has to read it again, and so to find the epochs.
    private boolean complete = true;
    /// The log's directory has been renamed since this flush began.
    private boolean isGone;
    /// The active segment of a log that is closed for good, or null.
    private Segment closing;
    /// Null if the queue of snapshots is empty.
    SnapshotWrites snapshots;
    Journaling.Change keys = Journaling.Change.NONE;
    boolean hasMadeKey;
    /// The keys of a log that is closed for good, whose entries this flush makes needless.
    List<Key> covered = List.of();

    Flush(Disk disk, WorkLock writing, Path directory, long upTo, int generation) {
        this.disk = disk;
        this.writing = writing;
        this.directory = directory;
        this.upTo = upTo;
        this.generation = generation;
    }

    /// Adds what a recovery from `recoveryPoint` would not make anew once it has moved on.
    void addFrom(long recoveryPoint, Segments segments) {
        for (int i = segments.recoveredFrom(recoveryPoint); i < segments.count(); i++) {
            Segment segment = segments.get(i);
            files.add(segment.log.path);
            if (i == segments.count() - 1) return;
            files.add(segment.index.entries.handle.path);
            files.add(segment.timeIndex.entries.handle.path);
            if (segment.txnIndex != null) files.add(segment.txnIndex.handle.path);
        }
    }

    /// Syncs the active segment through the event loop's descriptor, as long as that stays open.
    void reuseDescriptor(Segment active) {
        activeFile = active.log.file;
    }

    /// Whether this flush syncs one file, and writes, renames or deletes nothing.
    public boolean isOneSync() {
        return files.size() == 1 && !writes() && !syncsDirectory && !syncsParent && rollMarkers.isEmpty();
    }

    private boolean writes() {
        return closing != null || epochs != null || snapshots != null || tierStart != TierStartFile.NONE;
    }

    /// No recovery follows that would make the indexes of the active segment anew. The others are hints, but without
    /// that of aborted transactions their records would be read as committed (I36). Its file may be new.
    void closes(Segment active) {
        closing = active;
        if (active.txnIndex == null) return;
        files.add(active.txnIndex.handle.path);
        syncsDirectory = true;
    }

    /// Offset up to which all will be on the platter.
    public long upTo() {
        return upTo;
    }

    boolean isComplete() {
        return complete;
    }

    int generation() {
        return generation;
    }

    /// Blocks. On any thread, once.
    public void run() {
        runAll(List.of(this));
    }

    /// Runs many of one disk together. Each step is taken for all before the next, so that the syncs of their
    /// directories share a commit of the file system. Blocks.
    public static void runAll(List<Flush> flushes) {
        flushes.forEach(Flush::prepare);
        for (Flush each : flushes) each.take(each::syncFiles);
        for (Flush each : flushes) each.take(each::changeKeysIfDue);
        Flush last = null;
        for (Flush each : flushes) {
            each.take(each::syncDirectory);
            if (each.syncsParent) last = each;
        }
        if (last != null) last.disk.syncDirectory(last.directory.parent());
    }

    private void take(Runnable step) {
        if (isGone) return;
        try {
            step.run();
        } catch (DiskFault fault) {
            ignoreIfGone(fault);
            isGone = true;
        }
    }

    private void syncFiles() {
        for (Path file : files) sync(file);
        // The next process takes this file for durable, and lets the recovery point pass its epochs.
        if (epochs != null && !syncsEpochs) sync(directory.child(Epochs.FILE));
    }

    private void changeKeysIfDue() {
        if (keys.changesFiles()) writing.run(this::changeKeys);
    }

    private void syncDirectory() {
        boolean renamed = epochs != null || isTierStartStored || snapshots != null && !snapshots.stored().isEmpty();
        if (syncsDirectory || renamed) disk.syncDirectory(directory);
        for (String each : rollMarkers) disk.delete(directory.child(each));
        covered.forEach(Key::cover);
    }

    private void changeKeys() {
        for (Key each : keys.deleted()) disk.delete(directory.child(each.name()));
        if (keys.made() == null || keys.made().isCovered()) return;
        try {
            disk.open(directory.child(keys.made().name()), Disk.Mode.CREATE).close();
            hasMadeKey = true;
        } catch (DiskFault fault) {
            // The log goes on without the journal.
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
    }

    /// Writes what is not written yet. The first part of [#run], for whoever then makes all of the
    /// disk durable with `Disk.syncAll` instead of calling `run`. Blocks.
    public void prepare() {
        if (writes()) writing.run(this::write);
    }

    private void write() {
        try {
            if (closing != null) close();
            if (tierStart != TierStartFile.NONE) isTierStartStored = TierStartFile.write(disk, directory, tierStart);
            if (snapshots != null) snapshots.run(closing == null ? Long.MAX_VALUE : closing.baseOffset);
            if (epochs != null) writeEpochs();
        } catch (DiskFault fault) {
            ignoreIfGone(fault);
        }
    }

    /// The whole log was renamed meanwhile: the loop will not count this flush.
    private void ignoreIfGone(DiskFault fault) {
        if (fault.kind() != DiskFault.Kind.MISSING || disk.exists(directory)) throw fault;
    }

    private void close() {
        Workbench bench = new Workbench(disk, SegmentFiles.ALL.length);
        try {
            closing.close(bench);
            closing.sealAsActive(bench);
        } finally {
            bench.close();
        }
    }

    private void writeEpochs() {
        Path path = directory.child(Epochs.FILE);
        byte[] text = epochs.getBytes(StandardCharsets.UTF_8);
        if (!syncsEpochs && text.length <= IN_PLACE_BYTES_MAX) {
            writeInPlace(path, text);
            return;
        }
        Path temporary = directory.child(Epochs.FILE + SmallFile.TEMPORARY);
        try (Disk.File file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.write(0, ByteBuffer.wrap(text));
            if (syncsEpochs) file.sync();
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            complete = false;
            return;
        }
        disk.rename(temporary, path);
    }

    /// One write is nothing that the end of a process could tear. What a power failure leaves of it,
    /// if it is no good text, is made anew from the batches as a missing file is. A rename over the
    /// old file was a quarter of what stopping with thousands of logs costs.
    private void writeInPlace(Path path, byte[] text) {
        try (Disk.File file = disk.open(path, Disk.Mode.WRITE)) {
            file.write(0, ByteBuffer.wrap(text));
            if (file.size() > text.length) file.truncate(text.length);
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            complete = false;
        }
    }

    private void sync(Path path) {
        if (activeFile != null && activeFile.path().equals(path) && activeFile.syncIfOpen()) return;
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            file.sync();
        } catch (DiskFault fault) {
            // Retired or cut away since: the loop will not count this flush for what is gone.
            if (fault.kind() != DiskFault.Kind.MISSING) throw fault;
        }
    }
}
