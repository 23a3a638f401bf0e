package moldau.tables.parquet;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import moldau.base.os.DurableFile;
import moldau.base.os.FileTree;

/// The local directory of one process, for the files of the current round. Nothing in it is needed after a restart.
public final class WorkFolder implements AutoCloseable {
    private static final String PREFIX = "moldau-table-";
    private static final String LOCK = "lock";
    private static final String SNAPPY_FOLDER = "org.xerial.snappy.tempdir";

    private final Path path;
    private final FileChannel lock;

    /// Also deletes the directories of killed processes, which would fill the disk in a loop of restarts.
    public WorkFolder(Path parent) throws IOException {
        try (Stream<Path> all = Files.list(parent)) {
            all.filter(each -> each.getFileName().toString().startsWith(PREFIX)).forEach(WorkFolder::deleteIfAbandoned);
        }
        path = Files.createTempDirectory(parent, PREFIX).toRealPath();
        Path unlocked = path.resolve(LOCK + ".new");
        lock = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        Files.move(unlocked, path.resolve(LOCK));
    }

    private static void deleteIfAbandoned(Path other) {
        if (!Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)) return;
        try (var held = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
            if (held.tryLock() != null) FileTree.delete(other);
        } catch (IOException | UncheckedIOException | OverlappingFileLockException _) {
            // It is another user's, or in use.
        }
    }

    Path path() {
        return path;
    }

    Path emptyFolder(String name) throws IOException {
        // A cleaner of temporary directories may have deleted that of a table which has long been stopped.
        DurableFile.SECRET.createDirectories(path);
        FileTree.delete(path.resolve(name));
        return Files.createDirectory(path.resolve(name));
    }

    /// Lets snappy unpack its native code here, so that a killed process does not leave it behind. Iceberg's library
    /// loads snappy, so this comes before the first use of a table.
    public void holdSnappy() {
        File probe = path.resolve(LOCK).toFile();
        if (System.getProperty(SNAPPY_FOLDER) == null && probe.setExecutable(true) && probe.canExecute()) {
            System.setProperty(SNAPPY_FOLDER, path.toString());
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            FileTree.delete(path);
        }
    }
}
