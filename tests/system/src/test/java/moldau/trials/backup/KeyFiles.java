package moldau.trials.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.broker.config.TierStoreSettings;

/// RSA key pairs as PEM files, and the settings that name them.
final class KeyFiles {
    private final Path directory;

    KeyFiles(Path directory) {
        this.directory = directory;
    }

    /// Creates the pairs that do not exist yet.
    ///
    /// @param prefix of each setting
    /// @param pairs the first one encrypts
    Map<String, String> settings(String prefix, String... pairs) throws IOException, GeneralSecurityException {
        var settings = new TreeMap<>(Map.of(prefix + "encryption.enabled", "true",
                prefix + "encryption.key.pair.id", pairs[0], prefix + "encryption.key.pairs", String.join(",", pairs)));
        for (String pair : pairs) {
            if (!Files.exists(pem(pair, "public"))) generate(pair);
            for (String half : List.of("public", "private")) {
                settings.put(prefix + TierStoreSettings.keyFile(pair, half), pem(pair, half).toString());
            }
        }
        return settings;
    }

    /// Writes the file for `--store-config`, which has the same path each time.
    Path storeConfig(String... pairs) throws IOException, GeneralSecurityException {
        return write(directory.resolve("backup.properties"), settings("", pairs));
    }

    static Path write(Path file, Map<String, String> settings) throws IOException {
        return Files.write(file, settings.entrySet().stream().map(Object::toString).toList());
    }

    private Path pem(String pair, String half) {
        return directory.resolve(pair + "-" + half + ".pem");
    }

    private void generate(String id) throws IOException, GeneralSecurityException {
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        KeyPair pair = rsa.generateKeyPair();
        String pem = "-----BEGIN %1$s KEY-----\n%2$s\n-----END %1$s KEY-----\n";
        Base64.Encoder base64 = Base64.getMimeEncoder();
        Files.writeString(pem(id, "public"),
                pem.formatted("PUBLIC", base64.encodeToString(pair.getPublic().getEncoded())));
        Files.writeString(pem(id, "private"),
                pem.formatted("PRIVATE", base64.encodeToString(pair.getPrivate().getEncoded())));
    }
}
