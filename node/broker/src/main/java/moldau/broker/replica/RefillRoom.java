package moldau.broker.replica;

import java.util.HashMap;
import java.util.Map;
import moldau.base.Disk;
import moldau.base.LogDir;

/// Decides whether a log directory has room to fetch lost segments again. On any thread.
///
/// Segments are most often missing because an operator has deleted them from a full disk. So all repairs together leave
/// a fifth of the disk free, or half of what was free when the first of them began, whichever is less.
public final class RefillRoom {
    private static final int FREE_PART_OF_DISK = 5;
    /// The logs of a directory are opened one after the other, and their repairs must not each take another half.
    private static final long FORGET_MS = 3_600_000;

    private final Map<LogDir, Account> accounts = new HashMap<>();

    private static final class Account {
        final Map<Object, Long> claims = new HashMap<>();
        long claimedBytes;
        long mostUsableBytes;
        long askedMs;
    }

    /// Sets `bytes` aside for a repair, in place of its earlier claim.
    ///
    /// @return false if they do not fit, and the repair has no claim now
    boolean claim(Object repair, Disk disk, long bytes, long nowMs) {
        long usableBytes = disk.usableBytes();
        long totalBytes = disk.totalBytes();
        synchronized (this) {
            release(repair, disk.dir());
            Account account = accounts.computeIfAbsent(disk.dir(), _ -> new Account());
            if (nowMs - account.askedMs > FORGET_MS) account.mostUsableBytes = 0;
            account.askedMs = nowMs;
            account.mostUsableBytes = Math.max(account.mostUsableBytes, usableBytes);
            long reserve = Math.min(totalBytes / FREE_PART_OF_DISK, account.mostUsableBytes / 2);
            if (usableBytes - account.claimedBytes - bytes <= reserve) return false;
            account.claims.put(repair, bytes);
            account.claimedBytes += bytes;
            return true;
        }
    }

    synchronized void release(Object repair, LogDir directory) {
        if (accounts.get(directory) instanceof Account account && account.claims.remove(repair) instanceof Long bytes) {
            account.claimedBytes -= bytes;
        }
    }
}
