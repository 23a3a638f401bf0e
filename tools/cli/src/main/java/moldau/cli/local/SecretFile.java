package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import moldau.base.settings.SavedText;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;

/// Writes files that only their owner can read, from the moment they are created.
public final class SecretFile {
    private SecretFile() {}

    /// Creates a directory that only its owner can access, unless it exists.
    public static void folder(Path folder) {
        try {
            if (!Files.exists(folder)) make(folder, true);
        } catch (IOException e) {
            throw failed(folder, e);
        }
    }

    /// Writes a new file; one that is there is replaced.
    public static void write(Path file, String text) {
        Path before = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(before);
            make(before, false);
            Files.writeString(before, text);
            Files.move(before, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    /// Reads a secret from the first line of a file.
    ///
    /// @param what describes the expected content in the error message
    public static String firstLine(String file, String what) {
        try {
            String first = SavedText.of(Files.readAllBytes(Path.of(file))).lines().findFirst().orElse("");
            if (!first.isEmpty()) return first;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
        throw Failure.usage("the first line of " + file + " is empty: expected " + what);
    }

    private static void make(Path path, boolean isFolder) throws IOException {
        boolean isPosix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
        if (!isPosix) {
            if (isFolder) Files.createDirectories(path);
            else Files.createFile(path);
            return;
        }
        var owner = PosixFilePermissions.asFileAttribute(
                PosixFilePermissions.fromString(isFolder ? "rwx------" : "rw-------"));
        if (isFolder) Files.createDirectories(path, owner);
        else Files.createFile(path, owner);
    }

    private static Failure failed(Path path, IOException e) {
        return Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", path + ": " + e.getMessage());
    }
}
