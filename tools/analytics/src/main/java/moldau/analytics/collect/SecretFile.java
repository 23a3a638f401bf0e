package moldau.analytics.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Creates a file that only its owner can read, and that is either complete or absent after a crash.
public final class SecretFile {
    private SecretFile() {}

    /// @throws java.nio.file.FileAlreadyExistsException if the file exists; it is then left as it is
    public static void create(Path file, byte[] content) throws IOException {
        // A temporary file is readable only by its owner.
        Path draft = Files.createTempFile(file.toAbsolutePath().getParent(), "new", "");
        try {
            Files.write(draft, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
