package moldau.streams.engine.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.os.DurableFile;
import moldau.base.os.FileTree;
import moldau.base.os.PrivateFiles;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.snapshot.SnapshotFolder;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TaskIdFormatException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where an instance keeps the state of its tasks: `<state.dir>/<application.id>/<task>`. The layout
/// is that of Kafka Streams, so that one can take over from the other.
///
/// One process has the directory at a time; among its threads, one has each task.
final class StateDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StateDirectory.class);
    private static final String LOCK = ".lock";
    private static final String PROCESS = "kafka-streams-process-metadata";
    private static final String MEMBERS = "moldau-group-members";
    private static final String TASKS = "moldau-active-tasks";
    private static final String UNCLEAN = "moldau-unclean";
    private static final String GLOBAL = "global";
    private static final Pattern PROCESS_ID = Pattern.compile("\"processId\"\\s*:\\s*\"([0-9a-fA-F-]{36})\"");

    private final Path path;
    private final boolean isKept;
    private final boolean groupMayWrite;
    private final Map<TaskId, Object> owners = new ConcurrentHashMap<>();
    private FileChannel lockFile;
    private FileLock lock;
    private UUID processId = UUID.randomUUID();

    /// @param isKept whether any store outlives the process; else nothing is written
    StateDirectory(Path stateDir, String applicationId, boolean isKept, boolean groupMayWrite) {
        this.path = stateDir.resolve(applicationId);
        this.isKept = isKept;
        this.groupMayWrite = groupMayWrite;
        if (isKept) make();
    }

    private void make() {
        try {
            (groupMayWrite ? DurableFile.ORDINARY : DurableFile.PRIVATE).createDirectories(path);
        } catch (IOException failure) {
            throw new ProcessorStateException("The state directory " + path + " cannot be created: " + failure
                    + ". Set state.dir to a directory that this user can write to.", failure);
        }
        if (groupMayWrite) shareWithGroup();
        if (PrivateFiles.isOpen(path)) LOG.warn("{} cannot be made private, so other users can read the state.", path);
    }

    /// Only the owner may change permissions, and some file systems have none. Neither makes the directory unusable.
    private void shareWithGroup() {
        try {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrwx---"));
        } catch (IOException | UnsupportedOperationException failure) {
            LOG.warn("The group could not be allowed to write to {}: {}", path, failure.toString());
        }
    }

    /// Takes the directory for this process, and learns under which id it has worked before.
    ///
    /// @throws StreamsException if another process has it
    void open() {
        if (!isKept || lock != null) return;
        if (!Files.isDirectory(path)) make();
        try {
            lockFile = FileChannel.open(path.resolve(LOCK),
                    StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = tryLock();
            if (lock == null) {
                lockFile.close();
                throw new StreamsException("Another instance of the application uses " + path
                        + ". Two on one machine need different settings of state.dir.");
            }
            processId = readProcessId();
            try (var halfDeleted = Files.newDirectoryStream(path, "*" + Trees.GOING)) {
                for (Path each : halfDeleted) FileTree.delete(each);
            }
            new SnapshotFolder(path).recover(tasks());
            for (TaskId each : tasks()) {
                if (!Files.exists(of(each).resolve(UNCLEAN))) continue;
                LOG.warn("The state of task {} is deleted: it may have changes of an aborted transaction", each);
                wipe(each);
            }
        } catch (IOException failure) {
            throw new ProcessorStateException("The state directory " + path + " cannot be used: "
                    + failure, failure);
        }
    }

    private FileLock tryLock() throws IOException {
        try {
            return lockFile.tryLock();
        } catch (OverlappingFileLockException _) {
            return null;
        }
    }

    private UUID readProcessId() throws IOException {
        Path file = path.resolve(PROCESS);
        if (Files.exists(file)) {
            Matcher found = PROCESS_ID.matcher(Files.readString(file, ISO_8859_1));
            if (found.find()) return UUID.fromString(found.group(1));
            LOG.warn("{} names no process id; this instance gets a new one", file);
        }
        UUID fresh = UUID.randomUUID();
        DurableFile.ORDINARY.replace(file, "{\"processId\":\"" + fresh + "\"}");
        return fresh;
    }

    /// Notes which members of the group this process is, for [#formerMembers]. Called as often as they
    /// change.
    void note(Collection<String> memberIds) {
        note(MEMBERS, memberIds, "after a crash the group will wait for this process");
    }

    /// Notes which tasks this process runs, for [#formerTasks].
    void noteTasks(Set<TaskId> tasks) {
        note(TASKS, List.of(Announcement.text(tasks)), "after a restart this instance may get other tasks");
    }

    /// These notes are only hints, and a rebalance should not wait for the disk. So they are not flushed.
    private void note(String name, Collection<String> lines, String otherwise) {
        if (!isKept) return;
        try {
            Path written = path.resolve(name + ".tmp");
            Files.write(written, lines);
            Files.move(written, path.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            LOG.warn("{} could not be written: {}", path.resolve(name), otherwise, failure);
        }
    }

    /// The tasks that the process before ran when it was closed or killed.
    Set<TaskId> formerTasks() {
        return Announcement.tasks(String.join("", noted(TASKS)));
    }

    /// The members of the group that the process before was. It has ended, or the directory would be
    /// locked, so nobody needs to wait until the group has noticed.
    List<String> formerMembers() {
        return noted(MEMBERS);
    }

    private List<String> noted(String name) {
        Path file = path.resolve(name);
        if (!isKept || !Files.exists(file)) return List.of();
        try {
            return Files.readAllLines(file);
        } catch (IOException failure) {
            LOG.warn("{} cannot be read", file, failure);
            return List.of();
        }
    }

    /// Whether there is state that is worth coming back to.
    boolean isKept() {
        return isKept;
    }

    /// The same each time the application starts here.
    UUID processId() {
        return processId;
    }

    Path path() {
        return path;
    }

    Path of(TaskId task) {
        return path.resolve(task.toString());
    }

    /// Of the global stores.
    Path global() {
        return path.resolve(GLOBAL);
    }

    /// Whether this thread may open the task's state now: no other has it open.
    boolean lock(TaskId task, Object owner) {
        Object before = owners.putIfAbsent(task, owner);
        return before == null || before == owner;
    }

    void unlock(TaskId task, Object owner) {
        owners.remove(task, owner);
    }

    /// Tasks of which there is state, whoever has it.
    List<TaskId> tasks() {
        List<TaskId> found = new ArrayList<>();
        if (!isKept || !Files.isDirectory(path)) return found;
        try (var entries = Files.newDirectoryStream(path, Files::isDirectory)) {
            for (Path each : entries) {
                try {
                    found.add(TaskId.parse(each.getFileName().toString()));
                } catch (TaskIdFormatException _) {
                    LOG.debug("{} is no task's", each);
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return found;
    }

    /// Marks the open tasks as used now. A task without input writes nothing, and a process that is killed does not
    /// note its last use.
    void noteUse() {
        for (TaskId each : owners.keySet()) used(each, 0);
    }

    /// Deletes the state of tasks that no thread has had for this long.
    ///
    /// @return those tasks
    List<TaskId> deleteUnused(long delayMs, long nowWallMs) {
        List<TaskId> deleted = new ArrayList<>();
        for (TaskId each : tasks()) {
            if (!lock(each, this)) continue;
            try {
                if (nowWallMs - Files.getLastModifiedTime(of(each)).toMillis() < delayMs) continue;
                LOG.info("Deleting the state of task {}: it has not been used for {} ms", each, delayMs);
                deleted.add(each);
                Trees.deleteAtOnce(of(each));
            } catch (IOException failure) {
                LOG.warn("The state of task {} could not be deleted", each, failure);
            } finally {
                unlock(each, this);
            }
        }
        return deleted;
    }

    /// Deletes the state that has not been used for longer than `state.cleanup.dir.max.age.ms`, before any is opened.
    ///
    /// @param ageMsMax negative for no limit
    void deleteOlderThan(long ageMsMax) {
        if (!isKept || ageMsMax < 0) return;
        for (Path each : Stream.concat(tasks().stream().map(this::of), Stream.of(global())).toList()) {
            long unusedMs = unusedMs(each);
            if (unusedMs <= ageMsMax) continue;
            LOG.info("Deleting {}: it was last used {} ms ago, and state.cleanup.dir.max.age.ms is {}", each, unusedMs,
                    ageMsMax);
            wipe(each);
        }
    }

    /// How long ago the state in a directory was last used; 0 if there is none. It goes by the directory and by the
    /// tables and write-ahead logs in it. RocksDB writes its other files also when it is merely opened.
    static long unusedMs(Path directory) {
        return agoMs(Math.max(directory.toFile().lastModified(), lastWrittenMs(directory.toFile())));
    }

    /// How long ago a table or write-ahead log in the directory was last written; 0 if there is none.
    static long unwrittenMs(Path directory) {
        return agoMs(lastWrittenMs(directory.toFile()));
    }

    private static long agoMs(long wallMs) {
        return wallMs == 0 ? 0 : Math.max(0, System.currentTimeMillis() - wallMs);
    }

    private static long lastWrittenMs(File file) {
        File[] inside = file.listFiles();
        if (inside != null) return Stream.of(inside).mapToLong(StateDirectory::lastWrittenMs).max().orElse(0);
        boolean hasData = file.getName().endsWith(".log") || file.getName().endsWith(".sst");
        return hasData && file.length() > 0 ? file.lastModified() : 0;
    }

    /// Notes durably that stores of a task may get changes that are never committed. If the process ends before
    /// [#markClean], the next one deletes the state of the task.
    void markUnclean(TaskId task) {
        try {
            DurableFile.ORDINARY.replace(DurableFile.ORDINARY.createDirectories(of(task)).resolve(UNCLEAN), "");
        } catch (IOException failure) {
            throw new ProcessorStateException(of(task).resolve(UNCLEAN) + " cannot be written: " + failure, failure);
        }
    }

    void markClean(TaskId task) {
        try {
            if (isKept) Files.deleteIfExists(of(task).resolve(UNCLEAN));
        } catch (IOException failure) {
            LOG.warn("The state of task {} will be restored from its changelogs at the next start", task, failure);
        }
    }

    /// Notes until when a task's state was in use: changes deep in its directory do not show at the top.
    void used(TaskId task, long agoMs) {
        used(of(task), agoMs);
    }

    static void used(Path directory, long agoMs) {
        try {
            if (!Files.isDirectory(directory)) return;
            Files.setLastModifiedTime(directory, FileTime.from(Instant.now().minusMillis(agoMs)));
        } catch (IOException failure) {
            LOG.warn("The state in {} may be deleted before state.cleanup.delay.ms is over", directory, failure);
        }
    }

    /// Deletes what a task has.
    void wipe(TaskId task) {
        wipe(of(task));
    }

    private static void wipe(Path directory) {
        try {
            Trees.deleteAtOnce(directory);
        } catch (IOException failure) {
            throw new ProcessorStateException("The state in " + directory + " cannot be deleted: " + failure, failure);
        }
    }

    /// Deletes everything but what belongs to a process that is running.
    void wipeAll() {
        if (!isKept) return;
        open();
        try {
            for (TaskId each : tasks()) Trees.deleteAtOnce(of(each));
            Trees.deleteAtOnce(global());
            FileTree.delete(path.resolve(SnapshotFolder.NAME));
            Files.deleteIfExists(path.resolve(PROCESS));
            Files.deleteIfExists(path.resolve(MEMBERS));
            Files.deleteIfExists(path.resolve(TASKS));
        } catch (IOException failure) {
            throw new StreamsException("The state in " + path + " cannot be deleted: " + failure, failure);
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        try {
            if (lock != null) lock.release();
            if (lockFile != null) lockFile.close();
        } catch (IOException failure) {
            LOG.warn("The lock of {} could not be released", path, failure);
        } finally {
            lock = null;
            lockFile = null;
        }
    }
}
