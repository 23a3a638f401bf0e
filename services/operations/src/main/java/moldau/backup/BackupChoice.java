package moldau.backup;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Decides which backups of a location a restore may choose by itself. A backup of some topics must not stand in for
/// one of the cluster, so it serves only if it has all wanted topics that the newest backup of the cluster has.
final class BackupChoice {
    private final BackupStore store;
    private final Pattern wanted;
    private final List<String> ids;
    private Set<String> required;

    BackupChoice(BackupStore store, Pattern wanted) {
        this.store = store;
        this.wanted = wanted;
        this.ids = store.ids();
    }

    /// Returns the ids of all backups, the oldest first.
    List<String> ids() {
        return ids;
    }

    boolean serves(String id) {
        if (!store.summary(id).isPartial()) return true;
        if (required == null) {
            required = ids.reversed().stream().filter(this::isOfCluster).findFirst().map(this::wantedIn)
                    .orElse(Set.of());
        }
        Set<String> held = wantedIn(id);
        return !held.isEmpty() && held.containsAll(required);
    }

    private boolean isOfCluster(String id) {
        try {
            return store.summaryIfKept(id).filter(it -> !it.isPartial()).isPresent();
        } catch (BackupFailure e) {
            // Skip a damaged backup, so that it does not prevent the restore of another.
            if (e.kind() != BackupFailure.Kind.DAMAGED) throw e;
            return false;
        }
    }

    private Set<String> wantedIn(String id) {
        return store.manifest(id).topics().stream().map(Manifest.Topic::name)
                .filter(name -> wanted.matcher(name).matches()).collect(Collectors.toSet());
    }
}
