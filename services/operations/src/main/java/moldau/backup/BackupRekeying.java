package moldau.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import moldau.base.objectstore.RekeyOutcome;

/// Puts the encrypted backups of a location under its current key pair.
///
/// A manifest has the keys of its record files, so only manifests are replaced, each in one step. A run can therefore
/// be interrupted and repeated. It holds the location's lock, so that it brings back no backup that was just pruned.
public final class BackupRekeying {
    private final BackupStore store;
    private final LongSupplier wallMs;
    private final Consumer<String> problems;

    /// @param problems gets a sentence for each backup that has failed
    public BackupRekeying(BackupStore store, LongSupplier wallMs, Consumer<String> problems) {
        if (!store.encrypts()) {
            throw BackupFailure.refused("no key pair is named for " + store + ". Set encryption.enabled=true and"
                    + " encryption.key.pair.id in its file of settings");
        }
        this.store = store;
        this.wallMs = wallMs;
        this.problems = problems;
    }

    /// @return the outcome of each complete backup
    public List<RekeyOutcome> run(boolean isDryRun) {
        if (isDryRun) return store.ids().stream().map(id -> rekey(BackupStore.manifestKey(id), null)).toList();
        try (BackupLock lock = BackupLock.take(store, BackupStore.idAt(wallMs.getAsLong()), wallMs)) {
            var outcomes = new ArrayList<RekeyOutcome>();
            for (String id : store.ids()) outcomes.add(rekey(BackupStore.manifestKey(id), lock));
            for (String id : store.checkpointIds()) {
                // The next backup removes a checkpoint that cannot be read.
                if (store.checkpoint(id).isPresent()) rekey(BackupStore.checkpointKey(id), lock);
            }
            return outcomes;
        }
    }

    /// @param lock null for a dry run
    private RekeyOutcome rekey(String key, BackupLock lock) {
        Manifest manifest;
        try {
            manifest = store.manifestAt(key);
        } catch (BackupFailure e) {
            problems.accept(e.getMessage());
            return RekeyOutcome.FAILED;
        }
        if (!manifest.summary().isEncrypted()) return RekeyOutcome.UNENCRYPTED;
        if (manifest.summary().keyPair().equals(store.keyPair())) return RekeyOutcome.CURRENT;
        if (lock != null) {
            byte[] stored = store.stored(key, manifest);
            lock.checkHeld();
            store.put(key, stored);
        }
        return RekeyOutcome.REWRAPPED;
    }
}
