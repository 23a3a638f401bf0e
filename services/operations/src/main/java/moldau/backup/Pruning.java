package moldau.backup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Summary;

/// Deletes the old backups that a new one covers.
///
/// Jobs with different selections of topics may share a location. Only backups of the new one's selection count
/// towards the number to keep, and none is deleted that has a topic which the new one does not stand for. It
/// stands for no topic of another cluster.
final class Pruning {
    private final BackupStore store;
    private final Summary newest;
    private final Predicate<String> coversTopic;

    /// @param coversTopic whether the new backup has a topic of this name, or would have it if it existed
    Pruning(BackupStore store, Summary newest, Predicate<String> coversTopic) {
        this.store = store;
        this.newest = newest;
        this.coversTopic = coversTopic;
    }

    /// Files go before their manifest, so that the next backup finishes what a crash interrupts.
    void keep(int count) {
        var needed = new HashSet<String>();
        var old = new ArrayList<String>();
        int kept = 0;
        for (String id : store.ids().reversed()) {
            Manifest each = store.manifest(id);
            // A backup from a clock that ran ahead sorts after the new one, and must not push it out.
            if (kept >= count && id.compareTo(newest.id()) < 0 && isCovered(each)) {
                old.add(id);
                continue;
            }
            each.files().forEach(file -> needed.add(file.key()));
            String selection = each.summary().selection();
            if (isCovered(each) && selection == null || isOfSameJob(each.summary())) kept++;
        }
        for (String id : old.reversed()) {
            List<RecordFile> files = store.manifest(id).files();
            files.stream().map(RecordFile::key).filter(key -> !needed.contains(key)).forEach(store::delete);
            store.delete(BackupStore.manifestKey(id));
        }
    }

    private boolean isOfSameJob(Summary other) {
        return newest.clusterId().equals(other.clusterId()) && newest.selection().equals(other.selection());
    }

    private boolean isCovered(Manifest old) {
        if (!old.summary().clusterId().equals(newest.clusterId())) return false;
        if (newest.isPartial() && Summary.ALL_TOPICS.equals(old.summary().selection())) return false;
        return old.topics().stream().map(Manifest.Topic::name).allMatch(coversTopic);
    }
}
