package moldau.backup;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import moldau.client.Admin;
import moldau.client.Unreachable;
import moldau.wire.message.DescribeClusterResponse;

/// Decides whether a backup without a key may be written.
///
/// One that stores in clear text what is protected elsewhere goes on with a warning, because a cluster without backups
/// is the greater danger. It is refused if the cluster demands encryption, or if the location is encrypted so far.
final class KeyRequirement {
    private static final String REQUIRED = "moldau.backup.require.encryption";
    private static final String TIER_PREFIX = "remote.log.storage.manager.impl.prefix";
    private static final String ENCRYPTS = "encryption.enabled";
    private static final String NAME_KEY = "Name a key pair in the file of --store-config or"
            + " moldau.backup.store.config";
    private static final String REMEDY = NAME_KEY
            + ", or accept this with --allow-unencrypted or moldau.backup.allow.unencrypted=true";

    private final Admin admin;
    private final BackupStore store;
    private final Consumer<String> notes;

    KeyRequirement(Admin admin, BackupStore store, Consumer<String> notes) {
        this.admin = admin;
        this.store = store;
        this.notes = notes;
    }

    /// Fails an unencrypted backup if any broker requires encryption. No option of the command overrides this.
    void checkNotDemanded() {
        List<DescribeClusterResponse.Broker> brokers = admin.describeCluster().brokers();
        int silent = 0;
        for (DescribeClusterResponse.Broker each : brokers) {
            try {
                if (admin.configs(Admin.BROKER, Integer.toString(each.brokerId()), List.of(REQUIRED)).stream()
                        .noneMatch(it -> it.value() != null && Boolean.parseBoolean(it.value().strip()))) {
                    continue;
                }
                throw BackupFailure.refused("the backup would not be encrypted, and broker " + each.brokerId() + " has "
                        + REQUIRED + "=true. " + NAME_KEY);
            } catch (Unreachable e) {
                // A broker that has just failed must not stop a backup that the others can serve.
                if (++silent == brokers.size()) throw e;
            }
        }
    }

    /// Checks an unencrypted backup that the operator has not explicitly allowed. Fails if the last backup was
    /// encrypted, and warns if secrets are exposed.
    ///
    /// @param tierLeaders the brokers that lead the backup's tiered partitions
    /// @return whether the backup stores secrets in clear text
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
        notes.accept("THIS BACKUP IS NOT ENCRYPTED, and stores " + exposed + " in clear text.");
        // The remedy is a separate note, because the command truncates long notes.
        notes.accept(REMEDY + ".");
        return true;
    }

    /// A broker that has the setting and hides its value counts as one that encrypts.
    private boolean mayEncryptTier(int broker) {
        String id = Integer.toString(broker);
        return admin.configs(Admin.BROKER, id, List.of(TIER_PREFIX)).stream()
                .flatMap(prefix -> admin.configs(Admin.BROKER, id, List.of(prefix.value() + ENCRYPTS)).stream())
                .anyMatch(each -> each.value() == null || Boolean.parseBoolean(each.value().strip()));
    }
}
