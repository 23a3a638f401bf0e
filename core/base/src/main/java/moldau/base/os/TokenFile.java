package moldau.base.os;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import moldau.base.settings.Secret;

/// A file whose first line is the secret that a service asks of its callers. Whoever can read the file may call.
///
/// The file is read at each use, so replacing or deleting it ends the access of the old secret at once.
public record TokenFile(Path path) {
    private static final int BYTES = 16;

    /// Writes a random token that only this account can read, unless the file exists. In a container with an arbitrary
    /// user id, its group can too, because the next start may have another id.
    public TokenFile createIfMissing() throws IOException {
        if (Files.exists(path)) return this;
        var random = new byte[BYTES];
        new SecureRandom().nextBytes(random);
        DurableFile kind = PrivateFiles.HAS_ARBITRARY_ID ? DurableFile.PRIVATE : DurableFile.SECRET;
        kind.createDirectories(path.toAbsolutePath().getParent());
        try {
            kind.create(path, (HexFormat.of().formatHex(random) + "\n").getBytes(UTF_8));
        } catch (FileAlreadyExistsException _) {
            // Another process that shares the file has just created it.
        }
        return this;
    }

    /// @throws IOException also if the first line is empty
    public String read() throws IOException {
        String text = Utf8Text.of(WholeFile.read(path, InputLimit.KEY_FILE));
        String token = text.lines().findFirst().orElse("").strip();
        if (token.isEmpty()) throw new IOException("the first line of " + path + " is empty");
        return token;
    }

    /// While the file is missing, empty or unreadable, nothing matches.
    ///
    /// @param given null if the caller has sent none
    public boolean matches(String given) {
        try {
            return given != null && new Secret(read()).matches(new Secret(given));
        } catch (IOException _) {
            return false;
        }
    }
}
