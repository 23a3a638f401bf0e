package moldau.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Set;
import moldau.base.objectstore.KeyRing;
import org.junit.jupiter.api.Test;

class BackupLockTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final String ID = BackupStore.idAt(NOW_MS);

    private final MapStore files = new MapStore();
    private final BackupStore store = new BackupStore(files, "", "here", KeyRing.NONE);

    private BackupLock take() {
        return BackupLock.take(store, ID, () -> NOW_MS);
    }

    private void assertBusy() {
        assertEquals(BackupFailure.Kind.BUSY, assertThrows(BackupFailure.class, this::take).kind());
    }

    @Test
    void aSecondBackupOfTheSameMillisecondLeavesTheFirstAlone() {
        try (BackupLock first = take()) {
            store.put(BackupStore.recordFolder(ID) + "0-0-0.batches", new byte[1]);
            Set<String> before = Set.copyOf(files.objects.keySet());

            assertBusy();

            assertEquals(before, files.objects.keySet());
            first.checkHeld();
        }
        assertEquals(Set.of(), files.objects.keySet());
    }

    @Test
    void itIsAlsoKeptOutBeforeTheFirstHasItsMarker() {
        var attempts = new ArrayList<String>();
        files.beforeFinish = key -> {
            if (!key.equals("running/" + ID)) return;
            attempts.add(key);
            assertBusy();
        };

        take().close();

        assertEquals(1, attempts.size());
    }

    @Test
    void theIdOfAFinishedBackupIsNotUsedAgain() {
        store.put(BackupStore.manifestKey(ID), new byte[1]);

        assertBusy();

        assertEquals(Set.of(BackupStore.manifestKey(ID)), files.objects.keySet());
    }

    @Test
    void theClaimOfAKilledBackupGoesWhenItIsOld() {
        store.put("running/" + BackupStore.idAt(0) + ".abc", "0\n".getBytes(UTF_8));

        take().close();

        assertEquals(Set.of(), files.objects.keySet());
    }
}
