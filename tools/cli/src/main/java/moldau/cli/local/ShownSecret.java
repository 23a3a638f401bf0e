package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.DurableFile;
import moldau.cli.terminal.Terminal;

/// Hands a new secret to the user. Output that is no terminal may end in a log, so it gets only the name of a file.
public final class ShownSecret {
    private ShownSecret() {}

    /// Returns the secret for a terminal, and otherwise `in FILE`. The file is deleted when this process ends.
    public static String whileRunning(Terminal terminal, String secret) {
        if (terminal.outIsPerson()) return secret;
        Path file = save(secret);
        file.toFile().deleteOnExit();
        return "in " + file;
    }

    /// Returns the secret for a terminal, and otherwise `in FILE`. The file stays until the user deletes it.
    public static String once(Terminal terminal, String secret) {
        return terminal.outIsPerson() ? secret + " (not shown again)" : "in " + save(secret);
    }

    private static Path save(String secret) {
        try {
            Path file = Files.createTempFile("moldau-", ".secret");
            DurableFile.SECRET.replace(file, secret + "\n");
            return file;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2007 DIRECTORY_FAILED", "a secret is printed only on a terminal, and no"
                    + " temporary file can be written for it: " + e.getMessage());
        }
    }
}
