package moldau.streams.engine.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.streams.query.Position;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a burst leaves on disk. A copy of an open database stands for one whose process was killed.
class WriteAheadLogTest {

    private static final TopicPartition CHANGELOG = new TopicPartition("changelog", 0);
    private static final int MB = 1_000_000;
    private static final int WAITING_BYTES_MAX = 2 * MB;

    @TempDir
    private Path home;
    private DiskDatabase base;
    private byte commits;

    @AfterEach
    void close() {
        base.close();
    }

    @Test
    void aBurstBypassesTheLogWithoutLeavingAGap() throws IOException {
        begin(true);
        commit(MB, MB, MB, MB, MB, MB, 1);
        assertTrue(Stream.of(files()).mapToLong(File::length).sum() < WriteAheadLog.BYTES_MIN);
        assertEquals(3, commitsAfterKill());

        base.flush();
        commit(1);
        assertEquals(8, commitsAfterKill());
    }

    @Test
    void aHurriedCloseKeepsTheBurst() throws IOException {
        begin(true);
        commit(MB, MB, MB, MB);
        base.hurry();
        base.close();
        assertEquals(4, commitsAfterKill());
    }

    @Test
    void aCommitOfOverflowedWritesIsNeverLost() throws IOException {
        begin(true);
        base.put(new byte[] {-1}, new byte[WAITING_BYTES_MAX + MB / 2]);
        commit(MB);
        assertEquals(1, commitsAfterKill());
    }

    @Test
    void aStoreWithoutAChangelogLosesNothing() throws IOException {
        begin(false);
        commit(MB, MB, MB, MB, 1);
        while (Stream.of(files()).filter(each -> each.getName().endsWith(".log")).count() > 1) Thread.yield();
        assertEquals(5, commitsAfterKill());
    }

    private void begin(boolean hasChangelog) {
        base = open(home.resolve("live").toFile(), hasChangelog);
        base.hold(WAITING_BYTES_MAX, Map.of());
    }

    private static DiskDatabase open(File directory, boolean hasChangelog) {
        DiskDatabase.load();
        var errors = new DiskErrors("store", directory, new StoreRecovery(hasChangelog, null, (_, _) -> { }));
        return new DiskDatabase(errors, directory, DiskValues.unchanged(ValueLayout.PLAIN), Map.of(), DiskMeters.NONE);
    }

    private File[] files() {
        return home.resolve("live").toFile().listFiles();
    }

    private void commit(int... sizes) {
        for (int bytes : sizes) {
            base.put(new byte[] {++commits}, new byte[bytes]);
            base.commit(Map.of(CHANGELOG, (long) commits), Position.emptyPosition());
        }
    }

    private long commitsAfterKill() throws IOException {
        Path copy = Files.createTempDirectory(home, "killed");
        for (File each : files()) {
            try {
                Files.copy(each.toPath(), copy.resolve(each.getName()));
            } catch (NoSuchFileException _) {
                // RocksDB deletes a flushed log in the background.
            }
        }
        DiskDatabase killed = open(copy.toFile(), true);
        try {
            assertFalse(killed.isUncertain());
            long offset = killed.committedOffset(CHANGELOG);
            for (byte key = 1; key <= commits; key++) assertEquals(key <= offset, killed.get(new byte[] {key}) != null);
            return offset;
        } finally {
            killed.close();
        }
    }
}
