package moldau.backup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;

/// Decides whether a backup without a key may be written.
///
/// One that has in clear text what is protected elsewhere is refused in a bucket, whose owner could read it. In a
/// directory it is as private as the node's own files, and goes on with a warning. Any backup without a key is refused
/// if the cluster demands encryption, or if the location is encrypted so far.
final class KeyRequirement {
    private static final String REQUIRED = "moldau.backup.require.encryption";
    private static final String TIER_PREFIX = "remote.log.storage.manager.impl.prefix";
    private static final String ENCRYPTS = "encryption.enabled";
    private static final String NAME_KEY = "Name a key pair in the file of --store-config or"
            + " moldau.backup.store.config";
    private static final String REMEDY = NAME_KEY
            + ", or accept this with --allow-unencrypted or moldau.backup.allow.unencrypted=true";

    private final ClusterAdmin admin;
    private final BackupStore store;
    private final Consumer<String> notes;

    KeyRequirement(ClusterAdmin admin, BackupStore store, Consumer<String> notes) {
        this.admin = admin;
        this.store = store;
        this.notes = notes;
    }

    /// Fails an unencrypted backup if any broker requires encryption. No option of the command overrides this.
    void checkNotDemanded() {
        List<Integer> brokers = admin.nodes().describe().brokers().stream().map(each -> each.brokerId()).toList();
        var described = admin.configs().describe(AdminConfigs.BROKER, brokers, List.of(REQUIRED)).await();
        int silent = 0;
        for (int each : brokers) {
            try {
                if (described.get(each).stream()
                        .noneMatch(it -> it.value() != null && Boolean.parseBoolean(it.value().strip()))) {
                    continue;
                }
                throw BackupFailure.refused("the backup would not be encrypted, and broker " + each + " has "
                        + REQUIRED + "=true. " + NAME_KEY);
            } catch (Unreachable e) {
                // A broker that has just failed must not stop a backup that the others can serve.
                if (++silent == brokers.size()) throw e;
            }
        }
    }

    /// Checks an unencrypted backup that the operator has not explicitly allowed. Fails if the last backup was
    /// encrypted or if a bucket would get secrets, and warns if a directory does.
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
                : mayEncryptTier(tierLeaders) ? "records that are encrypted in remote storage"
                : null;
        if (exposed == null) return false;
        if (!store.isDirectory()) {
            throw BackupFailure.refused("the bucket would get " + exposed + " in clear text. " + REMEDY);
        }
        notes.accept("THIS BACKUP IS NOT ENCRYPTED, and stores " + exposed + " in clear text.");
        // The remedy is a separate note, because the command truncates long notes.
        notes.accept(REMEDY + ".");
        return true;
    }

    /// A broker that has the setting and hides its value counts as one that encrypts.
    private boolean mayEncryptTier(Collection<Integer> brokers) {
        var configs = admin.configs();
        var byPrefix = new HashMap<String, List<Integer>>();
        configs.describe(AdminConfigs.BROKER, brokers, List.of(TIER_PREFIX)).await().all().forEach((broker, found) ->
                found.forEach(it -> byPrefix.computeIfAbsent(it.value(), _ -> new ArrayList<>()).add(broker)));
        return byPrefix.entrySet().stream()
                .map(each -> configs.describe(AdminConfigs.BROKER, each.getValue(), List.of(each.getKey() + ENCRYPTS)))
                .flatMap(call -> call.await().all().values().stream()).flatMap(List::stream)
                .anyMatch(each -> each.value() == null || Boolean.parseBoolean(each.value().strip()));
    }
}
