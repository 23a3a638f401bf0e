package moldau.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.tls.Authority;
import moldau.cli.local.NodeFolders;
import moldau.cli.local.SettingsFile;

/// Reads the settings and certificates that [Securing] has created in the working directory.
final class SecureFolder {
    private static final Path FOLDER = Path.of(NodeFolders.SECURE);

    /// @throws Failure if the working directory has no secure node
    SecureFolder() {
        if (Files.exists(file("server.properties"))) return;
        throw Failure.of(Exit.NOT_FOUND, "M-2010 NOT_RUNNING", "there is no secure node in this directory")
                .hint("create one", "moldau --listen HOST");
    }

    Path file(String name) {
        return FOLDER.resolve(name);
    }

    Map<String, String> settings() {
        return SettingsFile.read(file("server.properties").toString());
    }

    /// Whether this node has the CA's private key, and so can issue certificates.
    boolean hasAuthority() {
        return Files.exists(file("ca.key"));
    }

    Authority authority() {
        try {
            return Authority.read(text("ca.pem"), text("ca.key"));
        } catch (GeneralSecurityException e) {
            throw damaged(e);
        }
    }

    X509Certificate certificate(String name) {
        try {
            return Authority.certificate(text(name));
        } catch (GeneralSecurityException e) {
            throw damaged(e);
        }
    }

    Failure damaged(GeneralSecurityException why) {
        return Failure.of(Exit.FAILED, "M-2015 DAMAGED_FILE", FOLDER + ": " + why.getMessage());
    }

    private String text(String name) {
        try {
            return Files.readString(file(name));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file(name) + ": " + e.getMessage());
        }
    }
}
