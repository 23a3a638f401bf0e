package moldau.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.base.objectstore.KeyRing;
import moldau.base.objectstore.RekeyOutcome;
import moldau.base.objectstore.StoreFault;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What an encrypted backup withstands, file by file and byte by byte.
class EncryptedStoreTest {
    private static final String ID = BackupStore.idAt(1000);
    private static final String MANIFEST = BackupStore.manifestKey(ID);
    private static final int CHUNK = RecordFileSeal.CHUNK_BYTES;
    private static KeyPair old;
    private static KeyPair fresh;

    private final MapStore files = new MapStore();
    private final BackupStore store = with("old", Map.of("old", old));

    @BeforeAll
    static void generateKeys() throws GeneralSecurityException {
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(1536);
        old = rsa.generateKeyPair();
        fresh = rsa.generateKeyPair();
    }

    private BackupStore with(String current, Map<String, KeyPair> pairs) {
        return new BackupStore(files, "", "here", new KeyRing(current, pairs));
    }

    private static byte[] content(int size) {
        var bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private static Manifest backUp(BackupStore to, String id, int size) {
        try (var writer = new RecordFileWriter(to, BackupStore.recordFolder(id) + "0-0-")) {
            writer.write(ByteBuffer.wrap(content(size), 0, size / 3), 1);
            writer.write(ByteBuffer.wrap(content(size), size / 3, size - size / 3), 2);
            var partition = new Manifest.Partition(0, 2, 0, size, 0, writer.finish());
            var manifest = new Manifest(new Manifest.Summary(id, "c", 0, 0, 1, size, size, ".*", false, to.keyPair()),
                    List.of(new Manifest.Topic("t", "i", 1, Map.of(), Map.of(), List.of(partition))),
                    ClusterState.EMPTY);
            to.put(manifest);
            return manifest;
        }
    }

    private static byte[] restore(BackupStore from, String id) {
        from.refuseUnencryptedIfKeyed();
        var all = new ByteArrayOutputStream();
        from.read(from.manifest(id).files().getFirst(),
                piece -> all.write(piece.array(), piece.position(), piece.remaining()));
        return all.toByteArray();
    }

    private void assertRefused(String key, byte[] changed) {
        byte[] good = files.objects.put(key, changed);
        assertThrows(BackupFailure.class, () -> restore(store, ID));
        files.objects.put(key, good);
    }

    @Test
    @Tag("long")
    @Tag("services")
    void filesThatEndAtAndBesideChunksAndReadsComeBack() {
        for (int size : List.of(1, CHUNK - 1, CHUNK, CHUNK + 1, 64 * CHUNK, 64 * CHUNK + 1)) {
            Manifest written = backUp(store, ID, size);

            assertEquals(written, store.manifest(ID));
            assertEquals(written.summary(), store.summary(ID));
            assertArrayEquals(content(size), restore(store, ID));
            store.check(written.files().getFirst(), store.recordSizes());
        }
    }

    @Test
    void aLargeFileIsCheckedByTheListingAlone() {
        var file = backUp(store, ID, BackupStore.SMALL_BYTES + 1).files().getFirst();
        Map<String, Long> sizes = store.recordSizes();
        store.delete(file.key());

        store.check(file, sizes);

        assertThrows(BackupFailure.class, () -> store.check(file, store.recordSizes()));
        assertThrows(BackupFailure.class, () -> store.check(file, Map.of(file.key(), sizes.get(file.key()) - 1)));
    }

    @Test
    @Tag("long")
    @Tag("services")
    void everyChangedMissingOrAddedByteIsRefused() {
        backUp(store, ID, 40);
        for (var file : Map.copyOf(files.objects).entrySet()) {
            byte[] good = file.getValue();
            for (int i = 0; i < good.length; i++) {
                byte[] flipped = good.clone();
                // The higher bit turns a letter into its capital, which a lenient decoder would take for the same.
                flipped[i] ^= (byte) (i % 2 == 0 ? 0x01 : 0x20);
                assertRefused(file.getKey(), flipped);
                if (i % 16 == 0 || i == good.length - 1) assertRefused(file.getKey(), Arrays.copyOf(good, i));
            }
            assertRefused(file.getKey(), Arrays.copyOf(good, good.length + 1));
        }
        assertArrayEquals(content(40), restore(store, ID));
    }

    @Test
    void aMovedChunkIsNeverPassedOnAndAMissingOneIsNoticed() {
        Manifest.RecordFile file = backUp(store, ID, 2 * CHUNK).files().getFirst();
        byte[] good = files.objects.get(file.key());
        int half = good.length / 2;
        assertRefused(file.key(), Arrays.copyOf(good, half));

        files.objects.put(file.key(),
                ByteBuffer.allocate(good.length).put(good, half, half).put(good, 0, half).array());

        var passedOn = new ArrayList<ByteBuffer>();
        assertThrows(BackupFailure.class, () -> store.read(file, passedOn::add));
        assertEquals(List.of(), passedOn);
    }

    @Test
    void noOtherManifestCanStandIn() {
        String other = BackupStore.idAt(0);
        backUp(store, other, 40);
        backUp(store, ID, 40);
        assertRefused(MANIFEST, files.objects.get(BackupStore.manifestKey(other)));

        // The public key is enough to wrap a key, but not to sign.
        backUp(with("old", Map.of("old", new KeyPair(old.getPublic(), fresh.getPrivate()))), ID, 40);
        assertTrue(assertThrows(BackupFailure.class, () -> restore(store, ID)).getMessage().contains("not signed"));

        backUp(with(null, Map.of()), ID, 40);
        assertTrue(assertThrows(BackupFailure.class, () -> restore(store, ID)).getMessage().contains("not encrypted"));
    }

    @Test
    void theSecretsOfFilesAreNeverWrittenInClearText() {
        Manifest encrypted = backUp(store, ID, 40);

        assertThrows(IllegalStateException.class, () -> with(null, Map.of("old", old)).put(encrypted));
        assertFalse(encrypted.toString().contains(encrypted.files().getFirst().secret()));
    }

    @Test
    void anInterruptedRekeyIsFinishedByTheNextAndRewritesNoRecords() {
        String second = BackupStore.idAt(2000);
        backUp(with(null, Map.of()), BackupStore.idAt(0), 30);
        backUp(store, ID, 40);
        store.putCheckpoint(backUp(store, second, 50));
        BackupStore both = with("new", Map.of("old", old, "new", fresh));
        var problems = new ArrayList<String>();
        var rekeying = new BackupRekeying(both, () -> 9000, problems::add);
        files.beforeFinish = key -> {
            if (key.equals(BackupStore.manifestKey(second))) throw new StoreFault("cut off", null);
        };
        assertThrows(StoreFault.class, () -> rekeying.run(false));
        assertArrayEquals(content(50), restore(with("new", Map.of("old", old, "new", fresh)), second));
        files.beforeFinish = key -> assertFalse(key.startsWith("records/"), key);

        var left = List.of(RekeyOutcome.UNENCRYPTED, RekeyOutcome.CURRENT, RekeyOutcome.REWRAPPED);
        assertEquals(left, rekeying.run(true));
        assertEquals(left, rekeying.run(false));
        assertFalse(rekeying.run(false).contains(RekeyOutcome.REWRAPPED));

        BackupStore later = with("new", Map.of("new", fresh));
        assertArrayEquals(content(40), restore(later, ID));
        assertArrayEquals(content(50), restore(later, second));
        assertTrue(later.checkpoint(second).isPresent());
        assertEquals(List.of(), problems);
        assertEquals(List.of(RekeyOutcome.UNENCRYPTED, RekeyOutcome.FAILED, RekeyOutcome.FAILED),
                new BackupRekeying(store, () -> 9000, problems::add).run(false));
        assertTrue(problems.getFirst().contains("key pair 'new'"), problems::toString);
    }
}
