package moldau.base.os;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import moldau.base.failure.InputLimit;

/// Reads a file that a user has named into memory. It may be the wrong file, or a device that never ends.
public final class WholeFile {
    private WholeFile() {}

    /// @throws InputLimit.Exceeded if the file is larger than the limit
    public static byte[] read(Path file, InputLimit limit) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return limit.readAll(in);
        }
    }
}
