package moldau.backup;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongSupplier;
import moldau.base.os.JobGuard;
import moldau.base.os.Periodic;
import moldau.log.tier.StoreFault;

/// Lets one backup at a time write to a location, so that pruning never deletes what another backup builds on.
///
/// A running backup keeps writing the time into `running/<id>`. It then looks for others, so of two that start
/// together at least one gives up. A marker that has grown old shows what a killed backup left behind.
final class BackupLock implements AutoCloseable {
    private static final String FOLDER = "running/";
    private static final Duration RENEW = Duration.ofSeconds(20);
    private static final long STALE_MS = 120_000;

    private final BackupStore store;
    private final String id;
    private final LongSupplier wallMs;
    private final Periodic renewer;
    /// A bug in a renewal fails the backup.
    private volatile Throwable renewalBug;
    private volatile long renewedMs;
    private volatile boolean hasLapsed;

    private BackupLock(BackupStore store, String id, LongSupplier wallMs) {
        this.store = store;
        this.id = id;
        this.wallMs = wallMs;
        // After a fault of the store the next renewal may succeed, and checkHeld notices if none does.
        var guard = new JobGuard("backup-lock", bug -> renewalBug = bug).expecting(StoreFault.class::isInstance, 0);
        this.renewer = new Periodic(guard, RENEW::toMillis, this::renew);
    }

    static BackupLock take(BackupStore store, String id, LongSupplier wallMs) {
        var lock = new BackupLock(store, id, wallMs);
        lock.renew();
        lock.renewer.start();
        try {
            for (String other : store.list(FOLDER)) {
                if (!other.equals(id) && other.matches(BackupStore.ID)) lock.clearAway(other);
            }
            // A backup that is only now writing its first marker would find this one's, and give up anyway.
            for (String other : store.listUnfinished(FOLDER)) {
                if (!other.equals(id) && other.matches(BackupStore.ID)) store.delete(FOLDER + other);
            }
            return lock;
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void clearAway(String other) {
        String text = new String(store.readWhole(FOLDER + other), StandardCharsets.UTF_8).strip();
        if (text.matches("\\d{1,18}") && wallMs.getAsLong() - Long.parseLong(text) < STALE_MS) {
            throw BackupFailure.busy("backup " + other + " is writing to " + store + ". If it was killed, try again"
                    + " in two minutes");
        }
        release(other);
    }

    /// Removes the marker of a backup. Unless its manifest is complete, only the files of its checkpoint stay.
    private void release(String backup) {
        if (!store.ids().contains(backup)) new BackupLeftovers(store).ofBackup(backup);
        store.delete(FOLDER + backup);
    }

    private void renew() {
        long nowMs = wallMs.getAsLong();
        store.put(FOLDER + id, (nowMs + "\n").getBytes(StandardCharsets.UTF_8));
        hasLapsed |= renewedMs > 0 && wallMs.getAsLong() - renewedMs >= STALE_MS;
        renewedMs = nowMs;
    }

    /// Throws if another backup may have taken this one for dead and removed its files.
    void checkHeld() {
        if (renewalBug != null) throw new IllegalStateException("the backup's lock was not renewed", renewalBug);
        if (hasLapsed || wallMs.getAsLong() - renewedMs >= STALE_MS - RENEW.toMillis()) {
            throw BackupFailure.refused("the backup could not write to " + store + " for two minutes. Run it again");
        }
    }

    @Override
    public void close() {
        renewer.close();
        try {
            if (!Thread.currentThread().isInterrupted()) release(id);
        } catch (StoreFault _) {
            // The next backup finds the marker and cleans up.
        }
    }
}
