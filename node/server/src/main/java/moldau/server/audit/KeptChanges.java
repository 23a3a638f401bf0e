package moldau.server.audit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import moldau.base.os.DurableFile;
import moldau.base.os.PrivateFiles;

/// Saves the changes in a file of the audit log before rotation deletes it. However many logins and refusals there are,
/// only newer changes can then push a change out.
final class KeptChanges {
    /// The copies have their own directory, so that a log collector does not ship their lines a second time.
    static final String DIRECTORY = "changes";

    private KeptChanges() {}

    /// The copy is whole and durable when this returns. After a crash, the next rotation makes it again.
    ///
    /// @param to a directory that exists
    static void save(Path rotated, Path to) throws IOException {
        Path partial = to.resolve("." + rotated.getFileName());
        // This encoding leaves all bytes as they are, also those of a damaged line.
        try (BufferedReader lines = Files.newBufferedReader(rotated, StandardCharsets.ISO_8859_1);
                var file = PrivateFiles.open(partial, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING))) {
            Writer out = Channels.newWriter(file, StandardCharsets.ISO_8859_1);
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // Keep the `EntriesLost` lines too, so that a gap stays visible as long as the changes around it.
                if (Ocsf.isChange(line) || line.contains("\"api\":{\"operation\":\"" + AuditLog.LOST + '"')) {
                    out.write(line + "\n");
                }
            }
            out.flush();
            file.force(false);
            if (file.size() == 0) return;
            Files.move(partial, to.resolve(rotated.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
        DurableFile.flushNames(to);
        DurableFile.flushNames(rotated.toAbsolutePath().getParent());
    }

    /// Deletes the oldest files until the others fit.
    ///
    /// @param saved with the oldest first
    static void trim(List<Path> saved, long bytesMax) throws IOException {
        long bytes = 0;
        for (Path each : saved.reversed()) {
            bytes += Files.size(each);
            if (bytes > bytesMax) Files.delete(each);
        }
    }
}
