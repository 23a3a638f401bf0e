package moldau.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import moldau.backup.Manifest.RecordFile;
import moldau.base.objectstore.KeyRing;
import org.junit.jupiter.api.Test;

/// A manifest that cannot be read costs its own backup, and no other. Backup `n` begins at second `n`.
final class DamagedManifestTest {
    private static final String ALL = Manifest.Summary.ALL_TOPICS;

    private final MapStore files = new MapStore();
    private final BackupStore store = new BackupStore(files, "", "here", KeyRing.NONE);

    private static String id(int backup) {
        return BackupStore.idAt(backup * 1000L);
    }

    private static String file(int writer) {
        return BackupStore.recordFolder(id(writer)) + "0-0-0.batches";
    }

    /// @param writers the backups whose record files this one lists
    private Manifest.Summary backUp(int backup, String selection, int... writers) {
        store.put(file(backup), new byte[1]);
        var partition = new Manifest.Partition(0, 1, 0, 1, 0,
                IntStream.of(writers).mapToObj(each -> new RecordFile(file(each), 1, 1, "", null)).toList());
        var summary = new Manifest.Summary(
                id(backup), "c", backup * 1000L, backup * 1000L, 1, 1, 1, selection, false, null);
        store.put(new Manifest(summary, List.of(new Manifest.Topic("t", "i", 1, Map.of(), Map.of(),
                List.of(partition))), ClusterState.EMPTY));
        return summary;
    }

    private void damage(int backup) {
        store.put(BackupStore.manifestKey(id(backup)), new byte[10]);
    }

    private void assertLeft(List<Integer> backups, List<Integer> writers) {
        assertEquals(backups.stream().map(DamagedManifestTest::id).toList(), store.ids());
        assertEquals(writers.stream().map(DamagedManifestTest::file).toList(),
                files.objects.keySet().stream().filter(key -> key.startsWith("records/")).toList());
    }

    @Test
    void aRestoreToAPointInTimeNeedsOnlyTheBackupsAroundIt() {
        for (int i = 1; i <= 5; i++) backUp(i, ALL, i);
        damage(3);
        Pattern all = Pattern.compile(ALL);

        assertTrue(RestorePlan.until(store, 4500, all).source().startsWith(id(4) + " and " + id(5)));
        assertTrue(RestorePlan.until(store, 1500, all).source().startsWith(id(1) + " and " + id(2)));
        assertEquals(id(5), RestorePlan.until(store, Long.MAX_VALUE, all).base().id());
        assertThrows(BackupFailure.class, () -> RestorePlan.until(store, 2500, all));
        assertThrows(BackupFailure.class, () -> RestorePlan.until(store, 3500, all));
    }

    @Test
    void theNewestBackupOfSomeTopicsIsRestored() {
        for (int i = 1; i <= 2; i++) backUp(i, "t", i);
        damage(1);

        assertEquals(id(2), RestorePlan.newest(store, Pattern.compile(ALL)).source());
    }

    @Test
    void pruningGoesOnAndKeepsEveryFileThatTheDamagedManifestMayList() {
        backUp(1, ALL, 1);
        backUp(2, ALL, 1, 2);
        backUp(3, ALL, 2, 3);
        backUp(4, ALL, 2, 4);
        backUp(5, ALL, 5);
        var pruning = new Pruning(store, backUp(6, ALL, 6), _ -> true);
        damage(2);

        assertTrue(assertThrows(BackupFailure.class, () -> pruning.keep(1)).getMessage().contains(id(2)));
        assertLeft(List.of(1, 2, 4, 6), List.of(1, 2, 4, 6));

        store.delete(BackupStore.manifestKey(id(2)));
        new Pruning(store, backUp(7, ALL, 7), _ -> true).keep(1);
        assertLeft(List.of(7), List.of(7));
    }
}
