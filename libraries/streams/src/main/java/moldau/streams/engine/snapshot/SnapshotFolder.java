package moldau.streams.engine.snapshot;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import moldau.base.os.DurableFile;
import moldau.base.os.FileTree;
import moldau.streams.engine.store.DiskChecksums;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.processor.TaskId;

/// Snapshots in the state directory of an application, and how they become the stores of a task.
///
/// ```
/// moldau-snapshots/out-<n>/    an outgoing snapshot
/// moldau-snapshots/<task>/     a download that is in progress or was interrupted
/// <task>/moldau-unsynced       names the stores whose files may not have reached the disk yet
/// ```
///
/// A task starts without waiting for its installed snapshot to be synced. If the process ends before the sync, the next
/// one cannot rule out a power failure, and deletes those stores.
public final class SnapshotFolder {
    public static final String NAME = "moldau-snapshots";

    private static final String OUTGOING = "out-";
    private static final String UNSYNCED = "moldau-unsynced";

    private final Path state;
    private final Path path;
    private final AtomicLong made = new AtomicLong();

    /// @param state the state directory of the application
    public SnapshotFolder(Path state) {
        this.state = state;
        this.path = state.resolve(NAME);
    }

    private Path of(TaskId task) {
        return state.resolve(task.toString());
    }

    /// Deletes the previous process's outgoing snapshots and unsynced stores. Partial downloads are kept for resuming.
    public void recover(List<TaskId> tasks) throws IOException {
        deleteIf(each -> each.getFileName().toString().startsWith(OUTGOING) || each.toString().endsWith(Trees.GOING));
        for (TaskId task : tasks) {
            Path note = of(task).resolve(UNSYNCED);
            if (!Files.exists(note)) continue;
            for (String each : Files.readAllLines(note)) {
                Path store = of(task).resolve(each).normalize();
                if (store.startsWith(of(task).normalize())) FileTree.delete(store);
            }
            Files.deleteIfExists(note);
        }
    }

    /// Deletes the partial downloads that will not be resumed.
    ///
    /// @param isWanted tests whether a task, given by its name, still needs its download
    public void deleteUnwanted(Predicate<String> isWanted) throws IOException {
        deleteIf(each -> !each.getFileName().toString().startsWith(OUTGOING)
                && !isWanted.test(each.getFileName().toString()));
    }

    private void deleteIf(Predicate<Path> isToGo) throws IOException {
        if (!Files.isDirectory(path)) return;
        for (Path each : inside(path)) if (isToGo.test(each)) FileTree.delete(each);
    }

    private static List<Path> inside(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    /// Returns an unused path for an outgoing snapshot.
    Path outgoing() {
        return path.resolve(OUTGOING + made.incrementAndGet());
    }

    public Path incoming(TaskId task) {
        return path.resolve(task.toString());
    }

    /// Deletes the files of an earlier partial download that are not part of this offer.
    static void keepOnly(SnapshotOffer offer, Path directory) throws IOException {
        keepOnly(offer.files().stream().map(each -> directory.resolve(each.path())).toList(),
                Files.createDirectories(directory));
    }

    private static void keepOnly(List<Path> wanted, Path directory) throws IOException {
        for (Path each : inside(directory)) {
            if (Files.isDirectory(each)) keepOnly(wanted, each);
            if (wanted.stream().noneMatch(file -> file.startsWith(each))) Files.delete(each);
        }
    }

    /// Snapshots a task's stores into a directory that has the same layout as the task's directory.
    SnapshotOffer snapshot(TaskId task, List<SnapshotSource.OpenStore> stores, Path to) throws IOException {
        List<SnapshotOffer.Store> offered = new ArrayList<>();
        for (SnapshotSource.OpenStore each : stores) {
            Path below = of(task).relativize(each.files().directory());
            Path store = to.resolve(below);
            Files.createDirectories(store.getParent());
            try {
                each.files().snapshot(store);
            } catch (InvalidStateStoreException _) {
                return SnapshotOffer.NOTHING;
            }
            Long offset = DiskOffsets.ofStore(store.toFile(), each.changelog());
            if (offset == null) continue;
            List<SnapshotOffer.File> files = new ArrayList<>();
            for (Path file : files(store)) files.add(new SnapshotOffer.File(text(store.relativize(file)),
                    Files.size(file)));
            offered.add(new SnapshotOffer.Store(
                    each.name(), text(below), each.topicId(), offset, each.leaderEpoch(), files));
        }
        return new SnapshotOffer(offered);
    }

    /// Verifies a snapshot file before it leaves the instance. If it is corrupt, the live stores are verified too, so
    /// that the affected store is rebuilt.
    ///
    /// @throws IOException or a [moldau.streams.engine.store.CorruptStoreException], if the file is corrupt
    static void verify(Path file, List<SnapshotSource.OpenStore> stores) throws IOException {
        if (!DiskChecksums.isCorrupt(file)) return;
        for (SnapshotSource.OpenStore each : stores) each.files().verify();
        throw new IOException(file + " is corrupt");
    }

    /// Verifies a downloaded snapshot with RocksDB's checksums, before it replaces any store.
    ///
    /// @throws IOException if it is corrupt; it is deleted then
    public void verifyIncoming(TaskId task, SnapshotOffer offer) throws IOException {
        try {
            for (SnapshotOffer.Store each : offer.stores()) {
                DiskChecksums.verifyStore(incoming(task).resolve(each.directory()));
            }
        } catch (IOException corrupt) {
            FileTree.delete(incoming(task));
            throw corrupt;
        }
    }

    private static String text(Path relative) {
        return relative.toString().replace(relative.getFileSystem().getSeparator(), "/");
    }

    /// Lists the files in a directory tree, and tolerates that RocksDB deletes some concurrently.
    private static List<Path> files(Path tree) throws IOException {
        List<Path> files = new ArrayList<>();
        try {
            for (Path each : inside(tree)) files.addAll(Files.isDirectory(each) ? files(each) : List.of(each));
        } catch (NoSuchFileException _) {
            return List.of();
        }
        return files;
    }

    /// Replaces a task's stores with the downloaded ones. The task must not be open.
    ///
    /// @return the files, for [#sync]
    public List<Path> install(TaskId task, SnapshotOffer offer) throws IOException {
        List<String> directories = offer.stores().stream().map(SnapshotOffer.Store::directory).toList();
        DurableFile.ORDINARY.replace(DurableFile.ORDINARY.createDirectories(of(task)).resolve(UNSYNCED), directories);
        List<Path> files = new ArrayList<>();
        for (String each : directories) {
            Path store = of(task).resolve(each);
            FileTree.delete(store);
            Files.createDirectories(store.getParent());
            Files.move(incoming(task).resolve(each), store, StandardCopyOption.ATOMIC_MOVE);
            files.addAll(files(store));
        }
        FileTree.delete(incoming(task));
        return files;
    }

    /// Syncs the installed files to disk. The task may already be open.
    public void sync(TaskId task, List<Path> files) throws IOException {
        for (Path each : files) force(each);
        for (Path each : files.stream().map(Path::getParent).distinct().toList()) DurableFile.flushNames(each);
        Files.deleteIfExists(of(task).resolve(UNSYNCED));
    }

    /// @param file may no longer exist, because RocksDB's compaction deletes files
    private static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        } catch (NoSuchFileException _) {
            // A deleted file needs no sync.
        }
    }

    /// Deletes the snapshot directory if it is empty.
    public void close() throws IOException {
        try {
            Files.deleteIfExists(path);
        } catch (DirectoryNotEmptyException _) {
            // It contains partial downloads, which the next process may resume.
        }
    }
}
