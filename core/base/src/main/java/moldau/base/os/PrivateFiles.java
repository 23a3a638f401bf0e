package moldau.base.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Decides who can read the files and directories that hold records or credentials, whatever the umask.
///
/// The owner can, and other users never can. The group can in two cases, in which several user ids share the files:
///
/// - A directory with the setgid bit passes its group's permissions on. Kubernetes sets it for `fsGroup`, and an
///   operator sets it with `chmod g+s`.
/// - A process that is not root's and has the group 0 runs in a container with an arbitrary user id. The next start may
///   have another id, so the group gets all permissions.
///
/// Only the owner can change permissions, and some file systems have none. Neither makes a call fail.
public final class PrivateFiles {
    private static final int SETGID = 02000;
    private static final int STICKY = 01000;
    private static final int OWNER = 0700;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;
    private static final int READ_WRITE = 0666;
    private static final int ALL = 07777;
    private static final String MODE = "unix:mode";
    static final boolean HAS_ARBITRARY_ID = hasArbitraryId();

    private PrivateFiles() {}

    /// Returns the mode of a private directory.
    ///
    /// @param model the mode of the directory if it exists, and otherwise that of its parent
    static int directoryMode(int model, boolean hasArbitraryId) {
        int shared = hasArbitraryId ? GROUP : (model & SETGID) != 0 ? model & GROUP : 0;
        int mode = model & SETGID | OWNER | shared;
        assert (mode & OTHERS) == 0;
        return mode;
    }

    /// Opens a file for writing. If that creates it, the file is private from its first moment.
    public static FileChannel open(Path file, Set<? extends OpenOption> options) throws IOException {
        boolean isNew = !Files.exists(file);
        FileChannel channel = FileChannel.open(file, options, initially(file, "rw-------"));
        if (isNew) share(file, READ_WRITE);
        return channel;
    }

    /// Creates a private directory, as [Files#createDirectory] does.
    public static Path createDirectory(Path directory) throws IOException {
        Files.createDirectory(directory, initially(directory, "rwx------"));
        share(directory, ALL);
        return directory;
    }

    /// Whether a new directory in this one is shared with the group.
    static boolean isShared(Path directory) {
        return (directoryMode(mode(directory), HAS_ARBITRARY_ID) & GROUP) != 0;
    }

    /// Makes an existing directory private, which hides all that is in it. If it is another user's, such as the root of
    /// a volume, its entries are made private instead. A directory for all users, such as `/tmp`, stays as it is.
    public static void restrict(Path directory) {
        int mode = mode(directory);
        if (!Files.isDirectory(directory) || (mode & STICKY) != 0) return;
        int wanted = directoryMode(mode, HAS_ARBITRARY_ID);
        if (narrow(directory, wanted)) return;
        try (var entries = Files.newDirectoryStream(directory, each -> !Files.isSymbolicLink(each))) {
            for (Path each : entries) narrow(each, Files.isDirectory(each) ? wanted : wanted & READ_WRITE);
        } catch (IOException | DirectoryIteratorException _) {
            // Whoever uses the directory finds out what is wrong with it.
        }
    }

    /// Whether every user of the machine can look into a directory. The root of a container's volume does not count,
    /// because the container has no other users.
    public static boolean isOpen(Path directory) {
        return (mode(directory) & OTHERS) != 0 && !isShared(directory);
    }

    /// The owner's permissions stay, so that what is read-only remains so.
    private static boolean narrow(Path path, int wanted) {
        int now = mode(path);
        int ofOwner = now & OWNER;
        int mode = wanted & (SETGID | ofOwner >> 3) | ofOwner;
        return mode == now || setMode(path, mode);
    }

    private static void share(Path made, int mask) {
        int mode = directoryMode(mode(made.toAbsolutePath().getParent()), HAS_ARBITRARY_ID) & mask;
        if ((mode & GROUP) != 0) setMode(made, mode);
    }

    static FileAttribute<?>[] initially(Path path, String permissions) {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix")) return new FileAttribute<?>[0];
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))};
    }

    /// @return 0 if it is not known
    private static int mode(Path path) {
        try {
            return (int) Files.getAttribute(path, MODE) & ALL;
        } catch (IOException | UnsupportedOperationException _) {
            return 0;
        }
    }

    private static boolean setMode(Path path, int mode) {
        try {
            Files.setAttribute(path, MODE, mode);
            return true;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }

    /// The JDK's `UnixSystem` asks the user database, which does not know an arbitrary id.
    private static boolean hasArbitraryId() {
        try {
            var ids = Files.readAttributes(Path.of("/proc/self"), "unix:uid,gid");
            return !ids.get("uid").equals(0) && ids.get("gid").equals(0);
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
