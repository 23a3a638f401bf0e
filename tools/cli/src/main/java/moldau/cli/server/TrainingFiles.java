package moldau.cli.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Map;
import java.util.Properties;
import moldau.base.tls.Authority;

/// The configuration file and the keystore of the node that [Training] starts as operators do. The node listens on
/// free ports of the loopback address, and is stopped as soon as it is ready.
final class TrainingFiles {
    private static final String PASSWORD = "training";

    private TrainingFiles() {}

    /// @return the configuration file
    static Path write(Path directory) throws IOException {
        var settings = new Properties();
        settings.putAll(Map.of("process.roles", "broker,controller", "node.id", "1",
                "listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
                // The only voter of a quorum connects to no other controller.
                "controller.quorum.bootstrap.servers", "127.0.0.1:0",
                "log.dirs", directory.resolve("configured").toString(), "moldau.http.listeners", ""));
        settings.putAll(Map.of("ssl.keystore.location", keystore(directory).toString(), "ssl.keystore.type", "PKCS12",
                "ssl.keystore.password", PASSWORD));
        Path file = directory.resolve("server.properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
        return file;
    }

    private static Path keystore(Path directory) throws IOException {
        Authority.Issued issued = new Authority("CN=Training").issue(Authority.Wish.of("CN=127.0.0.1", "127.0.0.1"));
        Path file = directory.resolve("node.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("node", issued.keys().getPrivate(), PASSWORD.toCharArray(),
                    new Certificate[] {issued.certificate()});
            store.store(out, PASSWORD.toCharArray());
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot create a keystore: " + e.getMessage(), e);
        }
        return file;
    }
}
