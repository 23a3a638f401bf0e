package moldau.broker.storage;

import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.WorkLock;

/// Remembers that a process has found a log missing or short, until that process has registered. If it ends before, the
/// next one would find the log in good order, and vouch for it to a controller that has never heard of the loss.
public final class UntoldLoss {
    private static final Path FILE = new Path("moldau-untold-loss");

    private final Disk disk;
    private final WorkLock lock;
    private final boolean isInherited;
    private volatile boolean isStored;
    private volatile boolean hasRegistered;

    /// Blocks.
    UntoldLoss(Disk disk) {
        this.disk = disk;
        this.lock = new WorkLock(disk);
        this.isInherited = disk.exists(FILE);
        this.isStored = isInherited;
    }

    /// Whether a log of this directory that looks intact may not be.
    boolean isInherited() {
        return isInherited;
    }

    /// Blocks.
    void note() {
        lock.run(() -> {
            if (isStored || hasRegistered) return;
            disk.open(FILE, Disk.Mode.CREATE).close();
            disk.syncDirectory(Path.ROOT);
            isStored = true;
        });
    }

    /// From now on, the controller takes no later process for the successor of one that had the whole log.
    ///
    /// @return whether there is something to [#forget]
    boolean registered() {
        hasRegistered = true;
        return isStored;
    }

    /// Blocks.
    void forget() {
        lock.run(() -> {
            if (isStored) disk.delete(FILE);
            isStored = false;
        });
    }
}
