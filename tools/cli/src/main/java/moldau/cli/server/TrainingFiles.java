package moldau.cli.server;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Map;
import java.util.Properties;
import moldau.base.tls.Authority;

/// The configuration files and the keystore of the nodes that [Training] starts as operators do. The nodes listen on
/// free ports of the loopback address.
final class TrainingFiles {
    private static final String PASSWORD = "training";

    private final Path directory;
    private final String controller;

    TrainingFiles(Path directory) throws IOException {
        this.directory = directory;
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            controller = "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /// @return the configuration file of node 1, which is a broker with a TLS listener and the controller
    Path combined() throws IOException {
        return write(1, Map.of("process.roles", "broker,controller",
                "listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,CONTROLLER://" + controller,
                "ssl.keystore.location", keystore(directory).toString(), "ssl.keystore.type", "PKCS12",
                "ssl.keystore.password", PASSWORD));
    }

    /// @return the configuration file of node 2, which is only a broker
    Path broker() throws IOException {
        return write(2, Map.of("process.roles", "broker", "listeners", "PLAINTEXT://127.0.0.1:0"));
    }

    private Path write(int id, Map<String, String> own) throws IOException {
        var settings = new Properties();
        settings.putAll(Map.of("node.id", Integer.toString(id), "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
                "controller.quorum.bootstrap.servers", controller, "broker.heartbeat.interval.ms", "100",
                "log.dirs", directory.resolve("node-" + id).toString(), "moldau.http.listeners", ""));
        settings.putAll(own);
        Path file = directory.resolve("node-" + id + ".properties");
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
