package moldau.backup;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import moldau.client.Admin;

/// Refuses a backup without a key if it would store in clear text what is protected elsewhere, unless the operator has
/// allowed that.
///
/// A location that release 0.4.0 wrote to is exempt, with a warning at each backup. Otherwise an upgrade would end a
/// cluster's backups, and that is the greater danger.
final class KeyRequirement {
    private static final String TIER_PREFIX = "remote.log.storage.manager.impl.prefix";
    private static final String ENCRYPTS = "encryption.enabled";
    private static final String REMEDY = "Name a key pair in the file of --store-config or moldau.backup.store.config,"
            + " or accept this with --allow-unencrypted or moldau.backup.allow.unencrypted=true";

    private final Admin admin;
    private final BackupStore store;
    private final Consumer<String> notes;

    KeyRequirement(Admin admin, BackupStore store, Consumer<String> notes) {
        this.admin = admin;
        this.store = store;
        this.notes = notes;
    }

    /// For a backup that has no key, and that the operator has not allowed.
    ///
    /// @param tierLeaders the brokers that lead the backup's tiered partitions
    /// @return whether the backup goes on only because its location is exempt
    boolean check(ClusterState state, Collection<Integer> tierLeaders) {
        List<String> ids = store.ids();
        if (!ids.isEmpty() && store.looksEncrypted(ids.getLast())) {
            throw BackupFailure.refused(
                    "the last backup in " + store + " is encrypted, and this one would not be. " + REMEDY);
        }
        String exposed = !state.users().isEmpty() ? "the credentials of users"
                : tierLeaders.stream().anyMatch(this::mayEncryptTier) ? "records that are encrypted in remote storage"
                : null;
        if (exposed == null) return false;
        if (ids.reversed().stream().noneMatch(this::exempts)) {
            throw BackupFailure.refused("the backup would store " + exposed + " in clear text. " + REMEDY);
        }
        notes.accept("THIS BACKUP IS NOT ENCRYPTED, and stores " + exposed + " in clear text. It is written only"
                + " because " + store + " has had such backups since release 0.4.0.");
        // The command cuts a long note short.
        notes.accept(REMEDY + ".");
        return true;
    }

    private boolean exempts(String id) {
        try {
            Manifest.Summary summary = store.summary(id);
            return summary.selection() == null || summary.isExempt();
        } catch (BackupFailure _) {
            return false;
        }
    }

    /// A broker that has the setting and hides its value counts as one that encrypts.
    private boolean mayEncryptTier(int broker) {
        String id = Integer.toString(broker);
        return admin.configs(Admin.BROKER, id, List.of(TIER_PREFIX)).stream()
                .flatMap(prefix -> admin.configs(Admin.BROKER, id, List.of(prefix.value() + ENCRYPTS)).stream())
                .anyMatch(each -> each.value() == null || Boolean.parseBoolean(each.value().strip()));
    }
}
