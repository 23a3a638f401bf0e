package moldau.base.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;

/// The way to write a small file, such as settings, an id, a key or a certificate. A reader, and a start after a power
/// failure, find the old content or the whole new one. Once a call has returned, they find the new one.
///
/// The content goes into a draft beside the file, which is flushed and renamed, and then the directory is flushed. The
/// broker's own files take the same steps on its [moldau.base.Disk], which the simulator can replace. All calls block.
public enum DurableFile {
    /// A new file gets the usual permissions. One that is replaced keeps its own, and a symbolic link is followed.
    ORDINARY,
    /// For records and state, with the permissions that [PrivateFiles] gives.
    PRIVATE,
    /// For a password or a key. Only the owner can read the file, from the moment that it is created.
    SECRET;

    /// Writes the text as UTF-8, in the place of what the file may have.
    public void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(UTF_8));
    }

    /// As [#replace(Path, String)], with a line feed after each line.
    public void replace(Path file, Collection<String> lines) throws IOException {
        replace(file, lines.isEmpty() ? "" : String.join("\n", lines) + "\n");
    }

    public void replace(Path file, byte[] content) throws IOException {
        boolean inherits = this == ORDINARY && Files.exists(file);
        Path target = inherits ? file.toRealPath() : file;
        if (inherits && !Files.isWritable(target)) throw new AccessDeniedException(file.toString());
        write(target, content, inherits, draft -> Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE));
    }

    /// Of several processes that create the same file at once, one succeeds.
    ///
    /// @throws FileAlreadyExistsException if the file exists; it is then left as it is
    public void create(Path file, byte[] content) throws IOException {
        write(file, content, false, draft -> {
            try {
                Files.createLink(file, draft);
            } catch (FileSystemException | UnsupportedOperationException _) {
                // The file exists, which this reports too, or the file system has no hard links.
                Files.move(draft, file);
            }
        });
    }

    /// Creates a directory and its missing parents, so that a power failure does not take them and their files. A
    /// directory for [#PRIVATE] files is made private also if it exists.
    ///
    /// @return `directory`
    public Path createDirectories(Path directory) throws IOException {
        Path whole = directory.toAbsolutePath();
        if (!Files.isDirectory(whole)) createMissing(whole);
        if (this == PRIVATE) PrivateFiles.restrict(whole);
        return directory;
    }

    private void createMissing(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent == null) throw new NoSuchFileException(directory.toString());
        if (!Files.isDirectory(parent)) ofParent(parent).createMissing(parent);
        try {
            switch (this) {
                case ORDINARY -> Files.createDirectory(directory);
                case PRIVATE -> PrivateFiles.createDirectory(directory);
                case SECRET -> Files.createDirectory(directory, PrivateFiles.initially(directory, "rwx------"));
            }
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) throw e;
        }
        flushNames(parent);
    }

    /// The parents of a private directory get the usual permissions, so that root can create it and give it away.
    /// Where a group shares the files, they pass that on.
    private DurableFile ofParent(Path parent) {
        Path existing = parent;
        while (existing.getParent() != null && !Files.isDirectory(existing)) existing = existing.getParent();
        return this == PRIVATE && !PrivateFiles.isShared(existing) ? ORDINARY : this;
    }

    /// Flushes the entries of a directory, where the platform can do that.
    public static void flushNames(Path directory) throws IOException {
        uninterrupted(() -> {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            } catch (AccessDeniedException _) {
                // Windows opens no directory, and elsewhere one can be writable without being readable.
            } catch (IOException e) {
                // Some shared folders and network file systems do not know the call.
                if (!String.valueOf(e.getMessage()).matches("Invalid argument|.*not supported")) throw e;
            }
        });
    }

    private interface Publication {
        void of(Path draft) throws IOException;
    }

    private interface Step {
        void run() throws IOException;
    }

    private void write(Path file, byte[] content, boolean inherits, Publication publication) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        // Each writer has a draft of its own, and its name fits wherever the file's name does.
        Path draft = directory.resolve("." + UUID.randomUUID() + ".tmp");
        try {
            uninterrupted(() -> {
                try (FileChannel out = (inherits ? SECRET : this).openNew(draft)) {
                    if (inherits) inherit(file, draft);
                    for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining(); ) out.write(rest);
                    out.force(true);
                }
            });
            publication.of(draft);
        } catch (AccessDeniedException e) {
            throw (IOException) new AccessDeniedException(file.toString()).initCause(e);
        } finally {
            if (Files.exists(draft)) Files.delete(draft);
        }
        flushNames(directory);
    }

    private FileChannel openNew(Path file) throws IOException {
        var options = Set.of(CREATE_NEW, WRITE);
        return switch (this) {
            case ORDINARY -> FileChannel.open(file, options);
            case PRIVATE -> PrivateFiles.open(file, options);
            case SECRET -> FileChannel.open(file, options, PrivateFiles.initially(file, "rw-------"));
        };
    }

    private static void inherit(Path file, Path draft) throws IOException {
        var view = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
        if (view == null) return;
        PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
        try {
            view.setPermissions(before.permissions());
            view.setGroup(before.group());
            view.setOwner(before.owner());
        } catch (FileSystemException _) {
            // Only root can give a file away, and some file systems have no owners.
        }
    }

    /// A channel refuses a thread that has been interrupted, such as one that saves its state before it ends.
    private static void uninterrupted(Step step) throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            step.run();
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
