package moldau.log;

import java.util.List;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;

/// The producer snapshots of one log: which there are, and which are worth keeping: those at the
/// bases of live segments and the newest.
///
/// They are written without sync. One at a segment's base is synced by the [Flush] that moves the
/// recovery point past it; one that a crash tore fails its checksum and is dropped. A large one is also written by
/// that flush, because the event loop cannot wait for it.
final class Snapshots {
    /// The most producers whose snapshot a roll writes itself.
    static final int PRODUCERS_PER_TURN = 1_024;

    private Path directory;
    private final TreeSet<Long> offsets = new TreeSet<>();
    private Owed owed;
    /// The large snapshot of the latest roll until a flush has tried to write it, and the one that a flush has taken.
    private Owed deferred;
    private Owed deferredInFlush;

    /// A snapshot that the next [Flush] writes and syncs.
    record Owed(long offset, FrozenProducers state) {}

    Snapshots(Path directory) {
        this.directory = directory;
    }

    /// The log's directory goes by another name now.
    void movedTo(Path renamed) {
        directory = renamed;
    }

    /// Notes a file found in the directory.
    void found(long offset) {
        offsets.add(offset);
    }

    boolean isEmpty() {
        return offsets.isEmpty();
    }

    boolean has(long offset) {
        return offsets.contains(offset);
    }

    long[] newestFirst() {
        return offsets.descendingSet().stream().mapToLong(Long::longValue).toArray();
    }

    Path path(long offset) {
        return SegmentFiles.path(directory, offset, ProducerSnapshot.SUFFIX);
    }

    /// Writes the state as of `offset`. A full disk is let pass: an older one and the log say the
    /// same.
    void write(Disk disk, long offset, Producers producers) {
        if (write(disk, path(offset), producers.freeze())) offsets.add(offset);
        else offsets.remove(offset);
    }

    /// Leaves a large snapshot to the next flush. Of several rolls between two flushes, only the last gets one.
    void defer(long offset, Producers producers) {
        if (!has(offset)) deferred = new Owed(offset, producers.freeze());
    }

    /// Whether a flush has one to write.
    boolean awaitsFlush() {
        return owed != null || deferred != null;
    }

    /// Until a deferred snapshot is written, a recovery needs the one before it, and the batches from this offset on.
    long neededFrom() {
        return deferred == null ? Long.MAX_VALUE : offsets.isEmpty() ? 0 : offsets.last();
    }

    /// @return null if none is deferred
    Owed deferredForFlush() {
        deferredInFlush = deferred;
        return deferred;
    }

    /// A flush has written the deferred snapshot `tried`, or has found the disk full.
    ///
    /// @return false if the log has lost that offset meanwhile, so that the file had to be deleted again
    boolean flushed(Disk disk, Owed tried, boolean isStored) {
        boolean counts = tried == deferredInFlush;
        if (tried == deferred) deferred = null;
        if (counts) deferredInFlush = null;
        if (isStored && counts) offsets.add(tried.offset);
        else if (isStored) delete(disk, tried.offset);
        return counts || !isStored;
    }

    /// The snapshot that a tiered log needs, and that the disk had no room for when it was due; null if there is none.
    Owed owed() {
        return owed;
    }

    void owe(long offset, Producers producers) {
        owed = new Owed(offset, producers.freeze());
    }

    /// A flush has stored `stored`. It counts unless the log was cut below it meanwhile.
    void paid(Owed stored) {
        if (stored != owed) return;
        offsets.add(stored.offset);
        owed = null;
    }

    /// @return false if the disk is full; no file is left then, because the next opening would count it as a snapshot
    static boolean write(Disk disk, Path path, FrozenProducers producers) {
        try (Disk.File file = disk.open(path, Disk.Mode.CREATE)) {
            ProducerSnapshot.write(producers, file);
            return true;
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        }
        if (disk.exists(path)) disk.delete(path);
        return false;
    }

    /// Fills `into` from the newest good snapshot at most at `offset`; bad ones are deleted.
    ///
    /// @return its offset; -1 if there is none
    long load(Disk disk, long offset, long cleanEnd, Producers into, Losses losses) {
        for (Long at = offsets.floor(offset); at != null; at = offsets.floor(offset)) {
            if (read(disk, directory, at, cleanEnd, into)) return at;
            dropCorrupt(disk, at, losses);
        }
        return -1;
    }

    /// Fills `into` from the snapshot at `offset`. Blocks. On any thread.
    ///
    /// Compaction stops before open transactions, so all those of a snapshot below `cleanEnd` have ended. Their markers
    /// may be gone, and then nothing would end them again. One that has more records begins anew with those.
    ///
    /// @return false if it is missing or corrupt; `into` is empty then
    static boolean read(Disk disk, Path directory, long offset, long cleanEnd, Producers into) {
        Path path = SegmentFiles.path(directory, offset, ProducerSnapshot.SUFFIX);
        try (Disk.File file = disk.open(path, Disk.Mode.READ)) {
            ProducerSnapshot.read(file, into);
            if (offset < cleanEnd) into.endTransactions();
            return true;
        } catch (Malformed _) {
            into.clear();
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.MISSING) throw fault;
        }
        return false;
    }

    void dropCorrupt(Disk disk, long offset, Losses losses) {
        losses.note(path(offset) + " was missing or corrupt, so the producers were read from the log");
        delete(disk, offset);
    }

    private void delete(Disk disk, long offset) {
        offsets.remove(offset);
        disk.delete(path(offset));
    }

    /// Deletes those above `offset`: they speak of what the log has no more.
    void truncateTo(Disk disk, long offset) {
        cancel(each -> each > offset);
        while (!offsets.isEmpty() && offsets.last() > offset) delete(disk, offsets.last());
    }

    /// Deletes those below `offset`, where the log begins. A crash may bring one back whose segment stays deleted, and
    /// a transaction that is open in it would never find its marker.
    void dropBefore(Disk disk, long offset) {
        while (!offsets.isEmpty() && offsets.first() < offset) delete(disk, offsets.first());
    }

    /// Deletes those that are neither at a segment's base nor the newest.
    void prune(Disk disk, Segments segments) {
        if (offsets.size() <= 1) return;
        for (Long offset : List.copyOf(offsets)) {
            int floor = segments.floor(offset);
            boolean atBase = floor >= 0 && segments.get(floor).baseOffset == offset;
            if (!atBase && !offset.equals(offsets.last())) delete(disk, offset);
        }
    }

    /// Renames the one at `offset`, if any, to be deleted later.
    void retire(Disk disk, long offset, List<Path> into) {
        cancel(each -> each == offset);
        if (!offsets.remove(offset) || !disk.exists(path(offset))) return;
        Path retired = SegmentFiles.path(directory, offset,
            ProducerSnapshot.SUFFIX + SegmentFiles.DELETED);
        disk.rename(path(offset), retired);
        into.add(retired);
    }

    void retireAll(Disk disk, List<Path> into) {
        cancel(_ -> true);
        for (Long offset : List.copyOf(offsets)) retire(disk, offset, into);
    }

    private void cancel(LongPredicate isGone) {
        if (owed != null && isGone.test(owed.offset)) owed = null;
        if (deferred != null && isGone.test(deferred.offset)) deferred = null;
        if (deferredInFlush != null && isGone.test(deferredInFlush.offset)) deferredInFlush = null;
    }
}
