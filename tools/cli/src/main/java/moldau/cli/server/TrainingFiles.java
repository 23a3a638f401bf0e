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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.tls.Authority;

/// The configuration files and the keystore of the nodes that [Training] starts as operators do. The nodes listen on
/// free ports of the loopback address.
final class TrainingFiles {
    static final String CLUSTER_ID = "bW9sZGF1LXRyYWluaW5nLQ";

    private static final String PASSWORD = "training";

    private final Path directory;
    private final Authority authority = new Authority("CN=Training");
    private final Path keystore;
    /// The addresses of the controllers, from node 1 on.
    private final List<String> controllers;

    TrainingFiles(Path directory, int controllerCount) throws IOException {
        this.directory = Files.createDirectories(directory);
        keystore = keystore();
        controllers = freeAddresses(controllerCount);
    }

    /// All sockets are open at once, so that no port is given twice.
    private static List<String> freeAddresses(int count) throws IOException {
        var addresses = new ArrayList<String>();
        if (count == 0) return addresses;
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            addresses.add("127.0.0.1:" + socket.getLocalPort());
            addresses.addAll(freeAddresses(count - 1));
        }
        return addresses;
    }

    /// @return the configuration file of a controller that is also a broker with a TLS listener
    Path combined(int id, Map<String, String> more) throws IOException {
        var settings = new HashMap<>(more);
        settings.putAll(Map.of("process.roles", "broker,controller",
                "listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,CONTROLLER://" + controllers.get(id - 1),
                "ssl.keystore.location", keystore.toString(), "ssl.keystore.type", "PKCS12",
                "ssl.keystore.password", PASSWORD));
        return write(id, settings);
    }

    /// @return the configuration file of a node that is only a broker
    Path broker(int id) throws IOException {
        return write(id, Map.of("process.roles", "broker", "listeners", "PLAINTEXT://127.0.0.1:0"));
    }

    /// The value of `controller.quorum.voters`.
    String voters() {
        return IntStream.range(0, controllers.size()).mapToObj(i -> i + 1 + "@" + controllers.get(i))
                .collect(Collectors.joining(","));
    }

    /// The certificate that a client of the TLS listeners must trust.
    Path truststore() throws IOException {
        return Files.writeString(directory.resolve("ca.pem"), authority.pem());
    }

    private Path write(int id, Map<String, String> own) throws IOException {
        var settings = new Properties();
        settings.putAll(Map.of("node.id", Integer.toString(id), "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
                "controller.quorum.bootstrap.servers", String.join(",", controllers),
                "broker.heartbeat.interval.ms", "100",
                "log.dirs", directory.resolve("node-" + id).toString(), "moldau.http.listeners", ""));
        settings.putAll(own);
        Path file = directory.resolve("node-" + id + ".properties");
        try (OutputStream out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
        return file;
    }

    private Path keystore() throws IOException {
        Authority.Issued issued = authority.issue(Authority.Spec.of("CN=127.0.0.1", "127.0.0.1"));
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
