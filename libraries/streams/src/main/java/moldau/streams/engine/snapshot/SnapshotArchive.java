package moldau.streams.engine.snapshot;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.os.DurableFile;
import moldau.base.os.FileTree;
import moldau.base.os.PrivateFiles;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Snapshots of an application in a folder that outlives its instances.
///
/// ```
/// <task>/<number>.snapshot   an ArchivedSnapshot; the highest number is the latest
/// <task>/<hash>              a file of a store, written once for all snapshots that have it
/// ```
///
/// Nothing is renamed, locked or changed in place, so a mounted bucket will do. Whatever a crash or a second writer
/// leaves behind is found by a checksum, and costs a snapshot at worst.
public final class SnapshotArchive {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotArchive.class);
    private static final String LIST = ".snapshot";
    private static final Pattern LIST_NAME = Pattern.compile("\\d{1,18}" + Pattern.quote(LIST));
    /// Two snapshots are kept, because another instance may still be reading the previous one.
    private static final int KEPT = 2;
    private static final Set<OpenOption> NEW_FILE = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    private final Path path;
    private final ByteAllowance allowance;
    /// Caches the file hashes of each task's last snapshot, so that large files are not read again. Only the archiver
    /// thread uses it.
    private final Map<TaskId, Map<Version, String>> hashes = new HashMap<>();
    private boolean hasWarnedOfPermissions;

    /// Is called after each copied chunk, and can abort the copy by throwing.
    public interface Progress {
        void came(int bytes) throws IOException;
    }

    /// Identifies one version of one file, as the key of the hash cache.
    private record Version(Path name, Object identity, long bytes, FileTime changed) {}

    /// @param bytesPerSecond the rate limit for writing snapshots; negative for no limit
    public SnapshotArchive(Path path, long bytesPerSecond) {
        this.path = path;
        this.allowance = new ByteAllowance(bytesPerSecond, System.nanoTime());
    }

    @Override
    public String toString() {
        return path.toString();
    }

    /// Returns a task's snapshots, newest first. Snapshots with unreadable manifests are skipped.
    public List<ArchivedSnapshot> of(TaskId task) throws IOException {
        List<ArchivedSnapshot> all = new ArrayList<>();
        for (Path each : lists(task)) {
            ArchivedSnapshot snapshot = read(each);
            if (snapshot != null) all.add(snapshot);
        }
        return all;
    }

    private static ArchivedSnapshot read(Path list) throws IOException {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(list);
        } catch (NoSuchFileException _) {
            return null;
        }
        try {
            return ArchivedSnapshot.read(bytes);
        } catch (IOException spoiled) {
            LOG.warn("The snapshot {} is skipped: {}", list, spoiled.getMessage());
            return null;
        }
    }

    private List<Path> lists(TaskId task) throws IOException {
        return named(task, LIST_NAME).stream().sorted(Comparator.comparingLong(SnapshotArchive::number).reversed())
                .toList();
    }

    private static long number(Path list) {
        return Long.parseLong(list.getFileName().toString().replace(LIST, ""));
    }

    private List<Path> named(TaskId task, Pattern name) throws IOException {
        try (Stream<Path> all = Files.list(path.resolve(task.toString()))) {
            return all.filter(each -> name.matcher(each.getFileName().toString()).matches()).toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    /// Takes a snapshot of open stores, writes the files of it that are not here yet, and deletes older snapshots.
    ///
    /// @return false if the stores were closed meanwhile
    /// @throws InterruptedIOException if the thread was interrupted
    public boolean add(TaskId task, List<SnapshotSource.OpenStore> stores, SnapshotFolder folder, long wallMs)
            throws IOException {
        Path made = folder.outgoing();
        List<Path> written = new ArrayList<>();
        try {
            SnapshotOffer offer = folder.snapshot(task, stores, made);
            if (offer.stores().isEmpty()) return false;
            Path home = DurableFile.PRIVATE.createDirectories(privateRoot().resolve(task.toString()));
            List<String> files = addFiles(task, offer, made, home, stores, written);
            byte[] list = new ArchivedSnapshot(wallMs, offer, files).write();
            long number = lists(task).stream().mapToLong(SnapshotArchive::number).max().orElse(0) + 1;
            // Sync the directory first, so that a manifest cannot survive a power failure without its files.
            DurableFile.flushNames(home);
            Path manifest = home.resolve(number + LIST);
            PrivateFiles.open(manifest, NEW_FILE).close();
            Files.write(manifest, list, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException | RuntimeException failure) {
            // Delete this attempt's files. Only a successful snapshot prunes, so they would keep a full disk full.
            // After a shutdown they stay, because the task's next owner reuses them.
            if (!Thread.currentThread().isInterrupted()) for (Path each : written) Files.deleteIfExists(each);
            throw failure;
        } finally {
            FileTree.delete(made);
        }
        prune(task);
        return true;
    }

    private Path privateRoot() throws IOException {
        DurableFile.PRIVATE.createDirectories(path);
        if (!hasWarnedOfPermissions && PrivateFiles.isOpen(path)) {
            hasWarnedOfPermissions = true;
            LOG.warn("{} cannot be made private, so check who can read the snapshots there.", path);
        }
        return path;
    }

    /// @param written gets each file that the archive did not have, before the file is written
    /// @return their hashes
    private List<String> addFiles(TaskId task, SnapshotOffer offer, Path made, Path home,
            List<SnapshotSource.OpenStore> stores, List<Path> written) throws IOException {
        Map<Version, String> before = hashes.getOrDefault(task, Map.of());
        Map<Version, String> now = new HashMap<>();
        List<String> all = new ArrayList<>();
        for (SnapshotOffer.File each : offer.files()) {
            Path file = made.resolve(each.path());
            BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
            var version = new Version(made.relativize(file), about.fileKey(), about.size(), about.lastModifiedTime());
            // Small files are always hashed. They are recreated for each snapshot, and may reuse an earlier file's
            // inode.
            boolean isKnown = about.size() > SnapshotConnection.PIECE_BYTES && before.containsKey(version);
            String hash = isKnown ? before.get(version) : copy(file, OutputStream.nullOutputStream(), this::pace);
            // Verify new files, because a corrupt snapshot would evict the good ones.
            if (!isKnown) SnapshotFolder.verify(file, stores);
            if (!has(home.resolve(hash), each.bytes())) {
                written.add(home.resolve(hash));
                addFile(file, home.resolve(hash));
            }
            now.put(version, hash);
            all.add(hash);
        }
        hashes.put(task, now);
        return all;
    }

    private void addFile(Path file, Path to) throws IOException {
        Files.deleteIfExists(to);
        PrivateFiles.open(to, NEW_FILE).close();
        try (FileOutputStream out = new FileOutputStream(to.toFile())) {
            copy(file, out, this::pace);
            out.getFD().sync();
        }
    }

    private void pace(int bytes) throws InterruptedIOException {
        try {
            Thread.sleep(Duration.ofNanos(allowance.take(bytes, System.nanoTime())));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the instance is shutting down");
        }
    }

    private static boolean has(Path file, long bytes) throws IOException {
        return Files.isRegularFile(file) && Files.size(file) == bytes;
    }

    private void prune(TaskId task) throws IOException {
        Set<String> wanted = new HashSet<>();
        List<FileTime> kept = new ArrayList<>();
        for (Path each : lists(task)) {
            ArchivedSnapshot snapshot = kept.size() < KEPT ? read(each) : null;
            if (snapshot == null) {
                Files.deleteIfExists(each);
            } else {
                wanted.addAll(snapshot.hashes());
                kept.add(Files.getLastModifiedTime(each));
            }
        }
        for (Path each : named(task, ArchivedSnapshot.HASH)) {
            if (kept.isEmpty() || wanted.contains(each.getFileName().toString())) continue;
            // A newer file is kept, because it may belong to a snapshot that the task's next owner is writing.
            if (Files.getLastModifiedTime(each).compareTo(kept.getLast()) <= 0) Files.deleteIfExists(each);
        }
    }

    /// Drops the cached hashes of all tasks except these.
    public void retain(Set<TaskId> tasks) {
        hashes.keySet().retainAll(tasks);
    }

    /// Copies a snapshot into a directory, verifies each file's hash and deletes all other files there. Complete files
    /// from an earlier attempt are reused.
    public void take(TaskId task, ArchivedSnapshot snapshot, Path directory, Progress progress) throws IOException {
        SnapshotFolder.keepOnly(snapshot.offer(), directory);
        List<SnapshotOffer.File> files = snapshot.offer().files();
        for (int at = 0; at < files.size(); at++) {
            Path to = directory.resolve(files.get(at).path());
            String hash = snapshot.hashes().get(at);
            if (has(to, files.get(at).bytes()) && copy(to, OutputStream.nullOutputStream(), progress).equals(hash)) {
                continue;
            }
            Path from = path.resolve(task.toString()).resolve(hash);
            Files.createDirectories(to.getParent());
            try (OutputStream out = Files.newOutputStream(to)) {
                if (copy(from, out, progress).equals(hash)) continue;
            }
            // Delete the corrupt file, or every later snapshot would reference it too.
            Files.deleteIfExists(from);
            throw new IOException(from + " is corrupt, and has been deleted");
        }
    }

    /// @return the hash of the file
    private static String copy(Path file, OutputStream out, Progress progress) throws IOException {
        MessageDigest hash;
        try {
            hash = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IOException("this Java has no SHA-256", missing);
        }
        byte[] buffer = new byte[SnapshotConnection.PIECE_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (int count; (count = in.read(buffer)) > 0; ) {
                hash.update(buffer, 0, count);
                out.write(buffer, 0, count);
                progress.came(count);
            }
        }
        return HexFormat.of().formatHex(hash.digest());
    }
}
