package moldau.broker.storage;

import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.WorkLock;
import moldau.log.OffsetMark;
import moldau.wire.Uuid;

/// The mark in a log directory that says up to which offset of the metadata a registered broker has used it. Only a
/// directory with a current mark vouches that its logs have all that the process before has confirmed.
///
/// [LastUses] renews the mark, and finds out whether the one that the start has found is current.
public final class LastUse {
    private static final Path FILE = new Path("moldau-last-use");

    private final OffsetMark mark;
    private final WorkLock lock;
    private final long foundOffset;
    private volatile boolean isOutdated;
    private boolean isRenewed;

    /// Blocks.
    LastUse(Disk disk, Uuid directoryId) {
        this.mark = new OffsetMark(disk, FILE, directoryId);
        this.lock = new WorkLock(disk);
        this.foundOffset = mark.read();
    }

    /// The offset that the start has found; 0 if there was none.
    long foundOffset() {
        return foundOffset;
    }

    /// The broker may have gone on for long after that offset, so the directory may come from a snapshot of its volume.
    void outdated() {
        isOutdated = true;
    }

    /// Whether a log of this directory that looks intact is intact.
    boolean vouches() {
        return foundOffset > 0 && !isOutdated;
    }

    /// A log was missing or short. If this process ended before it has registered, the next one would find that log in
    /// good order, and vouch for it to a controller that has never heard of the loss. Blocks.
    void lostRecords() {
        lock.run(() -> {
            if (isRenewed || !mark.disk().exists(FILE)) return;
            mark.disk().delete(FILE);
            mark.disk().syncDirectory(Path.ROOT);
        });
    }

    /// Blocks.
    ///
    /// @param offset of metadata that has this process's registration
    void renew(long offset) {
        lock.run(() -> {
            mark.write(offset, !isRenewed);
            isRenewed = true;
        });
    }
}
