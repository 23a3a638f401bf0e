package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Path;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.DurableFile;
import moldau.base.os.WholeFile;

/// Writes files that only their owner can read, from the moment they are created.
public final class SecretFile {
    private SecretFile() {}

    /// Creates a directory that only its owner can access, unless it exists.
    public static void folder(Path folder) {
        try {
            DurableFile.SECRET.createDirectories(folder);
        } catch (IOException e) {
            throw failed(folder, e);
        }
    }

    /// Writes a new file; one that is there is replaced.
    public static void write(Path file, String text) {
        try {
            DurableFile.SECRET.replace(file, text);
        } catch (IOException e) {
            throw failed(file, e);
        }
    }

    /// Reads a secret from the first line of a file.
    ///
    /// @param what describes the expected content in the error message
    public static String firstLine(String file, String what) {
        try {
            String text = Utf8Text.of(WholeFile.read(Path.of(file), InputLimit.KEY_FILE));
            String first = text.lines().findFirst().orElse("");
            if (!first.isEmpty()) return first;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
        throw Failure.usage("the first line of " + file + " is empty: expected " + what);
    }

    private static Failure failed(Path path, IOException e) {
        return Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", path + ": " + e.getMessage());
    }
}
