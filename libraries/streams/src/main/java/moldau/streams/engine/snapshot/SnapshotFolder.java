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
import moldau.streams.engine.store.DiskChecksums;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.processor.TaskId;

/// Snapshots in the state directory of an application, and how they become the stores of a task.
///
/// ```
/// moldau-snapshots/out-<n>/    one that is being sent
/// moldau-snapshots/<task>/     one that is coming, or has broken off
/// <task>/moldau-unsynced       names the stores whose files may not have reached the disk yet
/// ```
///
/// A task need not wait until gigabytes are on the disk for good. If the process ends before they are, the next one
/// cannot know whether the power went with it, and deletes those stores.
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

    /// Deletes what the process before has left half done, but for snapshots that may be gone on with.
    public void recover(List<TaskId> tasks) throws IOException {
        deleteIf(each -> each.getFileName().toString().startsWith(OUTGOING) || each.toString().endsWith(Trees.GOING));
        for (TaskId task : tasks) {
            Path note = of(task).resolve(UNSYNCED);
            if (!Files.exists(note)) continue;
            for (String each : Files.readAllLines(note)) {
                Path store = of(task).resolve(each).normalize();
                if (store.startsWith(of(task).normalize())) Trees.delete(store);
            }
            Files.deleteIfExists(note);
        }
    }

    /// Deletes snapshots that have broken off and that nobody goes on with.
    ///
    /// @param isWanted of the names of tasks
    public void deleteUnwanted(Predicate<String> isWanted) throws IOException {
        deleteIf(each -> !each.getFileName().toString().startsWith(OUTGOING)
                && !isWanted.test(each.getFileName().toString()));
    }

    private void deleteIf(Predicate<Path> isToGo) throws IOException {
        if (!Files.isDirectory(path)) return;
        for (Path each : inside(path)) if (isToGo.test(each)) Trees.delete(each);
    }

    private static List<Path> inside(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.sorted().toList();
        }
    }

    /// A name that is new.
    Path outgoing() {
        return path.resolve(OUTGOING + made.incrementAndGet());
    }

    public Path incoming(TaskId task) {
        return path.resolve(task.toString());
    }

    /// Deletes from a snapshot that has broken off what is not part of this one.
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

    /// Makes snapshots of stores in a directory that is laid out as that of their task.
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

    /// Keeps a corrupt file of a snapshot from leaving the instance, and has the store that it is of repaired.
    ///
    /// @throws IOException or a [moldau.streams.engine.store.CorruptStoreException], if the file is corrupt
    static void verify(Path file, List<SnapshotSource.OpenStore> stores) throws IOException {
        if (!DiskChecksums.isCorrupt(file)) return;
        for (SnapshotSource.OpenStore each : stores) each.files().verify();
        throw new IOException(file + " is corrupt");
    }

    /// Has RocksDB verify a snapshot that has come, before it takes the place of anything.
    ///
    /// @throws IOException if it is corrupt; it is deleted then
    public void verifyIncoming(TaskId task, SnapshotOffer offer) throws IOException {
        try {
            for (SnapshotOffer.Store each : offer.stores()) {
                DiskChecksums.verifyStore(incoming(task).resolve(each.directory()));
            }
        } catch (IOException corrupt) {
            Trees.delete(incoming(task));
            throw corrupt;
        }
    }

    private static String text(Path relative) {
        return relative.toString().replace(relative.getFileSystem().getSeparator(), "/");
    }

    /// RocksDB may delete some meanwhile.
    private static List<Path> files(Path tree) throws IOException {
        List<Path> files = new ArrayList<>();
        try {
            for (Path each : inside(tree)) files.addAll(Files.isDirectory(each) ? files(each) : List.of(each));
        } catch (NoSuchFileException _) {
            return List.of();
        }
        return files;
    }

    /// Puts stores that have come in the place of those that the task has. Nobody may have it open.
    ///
    /// @return the files, for [#sync]
    public List<Path> install(TaskId task, SnapshotOffer offer) throws IOException {
        List<String> directories = offer.stores().stream().map(SnapshotOffer.Store::directory).toList();
        Path note = Files.createDirectories(of(task)).resolve(UNSYNCED);
        Path written = Files.write(incoming(task).resolve(UNSYNCED), directories);
        force(written);
        Files.move(written, note, StandardCopyOption.ATOMIC_MOVE);
        Trees.forceNames(of(task));
        List<Path> files = new ArrayList<>();
        for (String each : directories) {
            Path store = of(task).resolve(each);
            Trees.delete(store);
            Files.createDirectories(store.getParent());
            Files.move(incoming(task).resolve(each), store, StandardCopyOption.ATOMIC_MOVE);
            files.addAll(files(store));
        }
        Trees.delete(incoming(task));
        return files;
    }

    /// Returns when installed files are on the disk for good. The task may be open meanwhile.
    public void sync(TaskId task, List<Path> files) throws IOException {
        for (Path each : files) force(each);
        for (Path each : files.stream().map(Path::getParent).distinct().toList()) Trees.forceNames(each);
        Files.deleteIfExists(of(task).resolve(UNSYNCED));
    }

    /// @param file may have been deleted, as compaction does
    private static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        } catch (NoSuchFileException _) {
            // What is gone need not last.
        }
    }

    /// Leaves no trace if there are no snapshots.
    public void close() throws IOException {
        try {
            Files.deleteIfExists(path);
        } catch (DirectoryNotEmptyException _) {
            // The next process may go on with one that has broken off.
        }
    }
}
