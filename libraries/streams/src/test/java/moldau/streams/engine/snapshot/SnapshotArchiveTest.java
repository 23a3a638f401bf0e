package moldau.streams.engine.snapshot;

import static moldau.streams.engine.snapshot.OneStore.CHANGELOG;
import static moldau.streams.engine.snapshot.OneStore.TASK;
import static moldau.streams.engine.snapshot.OneStore.store;
import static moldau.streams.engine.snapshot.OneStore.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.streams.engine.store.CorruptStoreException;
import moldau.streams.engine.task.StoreDamage;
import moldau.streams.engine.task.StreamTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A store goes into a folder and comes out of it, whatever has happened to the folder between.
class SnapshotArchiveTest {
    private static final int ROUND = 300;

    @TempDir
    private Path home;

    private StreamTask source;
    private SnapshotArchive archive;
    private SnapshotFolder folder;
    private int keys;

    @BeforeEach
    void start() {
        source = OneStore.task(home.resolve("giver"));
        source.activate(0);
        archive = new SnapshotArchive(home.resolve("archive"), -1);
        folder = new SnapshotFolder(home.resolve("taker"));
    }

    @AfterEach
    void stop() {
        source.close(false);
    }

    /// The time of a snapshot is its number of keys.
    private ArchivedSnapshot addRound() throws IOException {
        for (int end = keys + ROUND; keys < end; keys++) store(source).put(keys, value(keys));
        source.logged(Map.of(CHANGELOG, keys - 1L));
        store(source).put(-1, "not committed");
        assertTrue(archive.add(TASK, OneStore.open(source), new SnapshotFolder(home.resolve("giver")), keys));
        store(source).delete(-1);
        return archive.of(TASK).getFirst();
    }

    private Path archived(String name) {
        return home.resolve("archive").resolve(TASK.toString()).resolve(name);
    }

    private Path largestFile(ArchivedSnapshot snapshot) {
        List<Long> sizes = snapshot.offer().files().stream().map(SnapshotOffer.File::bytes).toList();
        return archived(snapshot.hashes().get(sizes.indexOf(sizes.stream().max(Long::compare).orElseThrow())));
    }

    private void mustComeOutWhole(ArchivedSnapshot snapshot) throws IOException {
        archive.take(TASK, snapshot, folder.incoming(TASK), _ -> { });
        folder.sync(TASK, folder.install(TASK, snapshot.offer()));
        StreamTask copy = OneStore.task(home.resolve("taker"));
        assertEquals(snapshot.wallMs() - 1, copy.changelogs().getFirst().lastOffset());
        for (int key = 0; key < snapshot.wallMs(); key++) assertEquals(value(key), store(copy).get(key));
        assertNull(store(copy).get(-1));
        copy.close(true);
    }

    private List<Long> times() throws IOException {
        return archive.of(TASK).stream().map(ArchivedSnapshot::wallMs).toList();
    }

    @Test
    void aFileIsWrittenOnceAndTheLastTwoSnapshotsStay() throws IOException {
        Path table = largestFile(addRound());
        Files.setLastModifiedTime(table, FileTime.fromMillis(1_000));
        Files.writeString(archived("README"), "of the operator");
        addRound();
        addRound();

        assertEquals(List.of(900L, 600L), times());
        assertEquals(FileTime.fromMillis(1_000), Files.getLastModifiedTime(table));
        Set<String> wanted = Stream.concat(Stream.of("2.snapshot", "3.snapshot", "README"),
                archive.of(TASK).stream().flatMap(each -> each.hashes().stream())).collect(Collectors.toSet());
        assertEquals(wanted, Set.of(archived("").toFile().list()));
        for (ArchivedSnapshot each : archive.of(TASK)) mustComeOutWhole(each);
    }

    @Test
    void aSnapshotThatFailsLeavesNoFilesBehind() throws IOException {
        ArchivedSnapshot good = addRound();
        // The next snapshot fails at its last step, because no list can have the next number.
        Files.move(archived("1.snapshot"), archived("999999999999999999.snapshot"));
        Files.createDirectory(archived("1000000000000000000.snapshot"));
        Set<String> before = Set.of(archived("").toFile().list());

        assertThrows(IOException.class, this::addRound);

        assertEquals(before, Set.of(archived("").toFile().list()));
        mustComeOutWhole(good);
    }

    @Test
    void aListThatBrokeOffAnywhereIsPassedOver() throws IOException {
        addRound();
        byte[] whole = addRound().write();
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThrows(IOException.class, () -> ArchivedSnapshot.read(part));
        }
        Files.write(archived("2.snapshot"), Arrays.copyOf(whole, whole.length / 2));

        assertEquals(List.of(300L), times());
        addRound();
        assertEquals(List.of(900L, 300L), times());
        for (ArchivedSnapshot each : archive.of(TASK)) mustComeOutWhole(each);
    }

    @Test
    void aFileThatIsDamagedOrCutShortIsWrittenAgain() throws IOException {
        ArchivedSnapshot first = addRound();
        Path table = largestFile(first);
        byte[] spoiled = Files.readAllBytes(table);
        spoiled[50_000] ^= 1;
        Files.write(table, spoiled);

        assertThrows(IOException.class, () -> archive.take(TASK, first, folder.incoming(TASK), _ -> { }));
        assertFalse(Files.exists(table));
        mustComeOutWhole(addRound());

        Files.write(table, Arrays.copyOf(spoiled, 1_000));
        mustComeOutWhole(addRound());
    }

    @Test
    void aCorruptStoreStaysOutOfTheDirectoryAndItsTaskHearsOfIt() throws IOException {
        ArchivedSnapshot good = addRound();
        StoreDamage.flipBit(StoreDamage.largest(home.resolve("giver"), ".sst"));
        // As after a restart, when nothing is known of the files.
        archive = new SnapshotArchive(home.resolve("archive"), -1);
        assertThrows(CorruptStoreException.class, this::addRound);
        assertNotNull(source.corruption());
        assertEquals(List.of(300L), times());
        mustComeOutWhole(good);
    }

    @Test
    void aSnapshotThatWasCorruptBeforeItWasCopiedIsRejected() throws IOException {
        ArchivedSnapshot snapshot = addRound();
        archive.take(TASK, snapshot, folder.incoming(TASK), _ -> { });
        folder.verifyIncoming(TASK, snapshot.offer());
        StoreDamage.flipBit(StoreDamage.largest(folder.incoming(TASK), ".sst"));
        assertThrows(IOException.class, () -> folder.verifyIncoming(TASK, snapshot.offer()));
        assertFalse(Files.exists(folder.incoming(TASK)));
    }

    @Test
    void otherUsersCannotReadSnapshots() throws IOException {
        Files.createDirectories(archived(""), PosixFilePermissions.asFileAttribute(
                PosixFilePermissions.fromString("rwxr-xr-x")));
        addRound();
        try (Stream<Path> all = Files.walk(home.resolve("archive"))) {
            for (Path each : all.toList()) {
                String permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(each));
                assertTrue(permissions.endsWith("---"), each + " has " + permissions);
            }
        }
    }

    @Test
    void aCopyThatBreaksAnywhereCanBeGoneOnWith() throws IOException {
        addRound();
        ArchivedSnapshot snapshot = addRound();
        for (long breakAt = 0; breakAt < snapshot.offer().bytes(); breakAt += 90_000) {
            AtomicLong left = new AtomicLong(breakAt);
            assertThrows(IOException.class, () -> archive.take(TASK, snapshot, folder.incoming(TASK), count -> {
                if (left.addAndGet(-count) < 0) throw new IOException("broken");
            }));
        }
        mustComeOutWhole(snapshot);
    }
}
