package moldau.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.base.tls.Authority;
import moldau.cli.Said;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Setups that people have reported as broken, rebuilt on loopback. A test's comment names the public report of its
/// symptom on GitHub. Two nodes serve all tests: one has a listener for each mistake, and the other has Kafka's default
/// replication factors.
@Tag("long")
@Timeout(120)
@Tag("services")
class DoctorCommandTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String DISK = " disk of broker 1: ";
    private static final Map<String, Integer> PORTS = new HashMap<>();
    private static final List<Socket> HELD = new ArrayList<>();

    @TempDir
    static Path directory;

    private static Server node;
    private static Server lone;
    private static String trust;

    @BeforeAll
    static void start() throws IOException {
        assertTrue(TestResolver.isInstalled());
        lone = Server.startDevelopment(Map.of("log.dirs", directory + "/lone", "moldau.http.listeners", "",
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "default.replication.factor", "3",
                "offsets.topic.replication.factor", "3", "transaction.state.log.replication.factor", "3",
                "transaction.state.log.min.isr", "2", "socket.send.buffer.bytes", "102400",
                "socket.receive.buffer.bytes", "-1"));
        var protocols = new LinkedHashMap<String, String>();
        for (String each : List.of("GOOD", "CONTAINER", "UNMAPPED", "FOREIGN")) protocols.put(each, "PLAINTEXT");
        for (String each : List.of("TLS", "MISNAMED", "EXPIRED", "MUTUAL")) protocols.put(each, "SSL");
        protocols.putAll(Map.of("PASSWORD", "SASL_PLAINTEXT", "BOTH", "SASL_SSL", "CONTROLLER", "PLAINTEXT"));
        for (String each : protocols.keySet()) {
            // The system gives a bound port to nobody else who wants a free one, yet lets the node listen there.
            var held = new Socket();
            HELD.add(held);
            held.setReuseAddress(true);
            held.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            PORTS.put(each, held.getLocalPort());
        }
        var settings = new HashMap<>(Map.of("log.dirs", directory + "/node", "inter.broker.listener.name", "GOOD",
                "moldau.http.listeners", "http://127.0.0.1:0", "offsets.topic.num.partitions", "2",
                "controller.quorum.bootstrap.servers", at("CONTROLLER"), "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.mutual.ssl.client.auth", "required", "ssl.keystore.type", "PEM",
                "ssl.truststore.type", "PEM"));
        // Nothing can listen at the same port of another loopback address while the node has 127.0.0.1.
        Map<String, String> wrong = Map.of("CONTAINER", "kafka.invalid:9092", "FOREIGN", lone.bootstrapServers(),
                "UNMAPPED", "127.0.0.2:" + PORTS.get("UNMAPPED"));
        settings.put("listeners", join(protocols, name -> name + "://" + at(name)));
        settings.put("advertised.listeners",
                join(protocols, name -> name + "://" + wrong.getOrDefault(name, at(name))));
        settings.put("listener.security.protocol.map", join(protocols, name -> name + ":" + protocols.get(name)));
        for (String each : List.of("password", "both")) {
            settings.put("listener.name." + each + ".plain.sasl.jaas.config", PLAIN + "user_alice=\"right\";");
        }
        var authority = new Authority("CN=Test CA");
        trust = Files.writeString(directory.resolve("ca.pem"), authority.pem()).toString();
        settings.put("ssl.truststore.location", trust);
        Authority.Spec good = Authority.Spec.of("CN=broker", "127.0.0.1");
        settings.put("ssl.keystore.location", keystore("broker", authority, good));
        for (var each : Map.of("MISNAMED", Authority.Spec.of("CN=kafka", "kafka.invalid"), "EXPIRED", good.expired())
                .entrySet()) {
            settings.put("listener.name." + each.getKey().toLowerCase(Locale.ROOT) + ".ssl.keystore.location",
                    keystore(each.getKey(), authority, each.getValue()));
        }
        node = Server.startDevelopment(settings);
    }

    @AfterAll
    static void stop() throws IOException {
        for (Socket each : HELD) each.close();
        if (node != null) node.close();
        if (lone != null) lone.close();
    }

    private static String join(Map<String, String> listeners, UnaryOperator<String> text) {
        return listeners.keySet().stream().map(text).collect(Collectors.joining(","));
    }

    private static String keystore(String name, Authority authority, Authority.Spec wish) throws IOException {
        return Files.writeString(directory.resolve(name + ".pem"), authority.issue(wish).bothPem()).toString();
    }

    private static String at(String listener) {
        return "127.0.0.1:" + PORTS.get(listener);
    }

    private static Said doctor(String address, String... settings) {
        var words = new ArrayList<>(List.of("doctor", "-b", address, "--timeout", "30"));
        for (String each : settings) words.addAll(List.of("-X", each));
        return Said.of("", words);
    }

    private static Said trusting(String listener, String... more) {
        var settings = new ArrayList<>(List.of("security.protocol=SSL", "ssl.truststore.type=PEM",
                "ssl.truststore.location=" + trust));
        settings.addAll(List.of(more));
        return doctor(at(listener), settings.toArray(String[]::new));
    }

    private static Said withPassword(String listener, String password) {
        return doctor(at(listener), "security.protocol=SASL_PLAINTEXT", "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + PLAIN + "username=\"alice\" password=\"" + password + "\";");
    }

    /// The first step that fails must be this one, with this cause and this fix.
    private static void assertFails(Said said, String step, String cause, String fix) {
        List<String> lines = said.out().lines().dropWhile(line -> !line.startsWith("FAILED")).toList();
        assertEquals(Exit.FAILED, said.exit(), said::toString);
        assertTrue(lines.size() > 1 && lines.get(0).startsWith("FAILED   " + step + ": ")
                && lines.get(0).contains(cause) && lines.get(1).contains(fix), said::toString);
    }

    @Test
    void aHealthyClusterPassesAndIsNotChanged() {
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", at("GOOD")))) {
            for (Said said : List.of(doctor(at("GOOD")), trusting("TLS"), withPassword("PASSWORD", "right"))) {
                assertEquals(Exit.OK, said.exit(), said::toString);
                assertEquals(7, said.out().lines().filter(line -> line.startsWith("ok ") && !line.contains(DISK))
                        .count(), said::toString);
                // The verdict depends on this machine's disk.
                assertTrue(said.out().contains(DISK + "A flush in " + directory + "/node takes "), said::toString);
            }
            assertEquals(List.of(), admin.topics().list());
            admin.groups().coordinator("group");
        }
        String json = Said.of("", List.of("doctor", "-b", at("GOOD"), "--timeout", "30", "-o", "json")).out();
        assertTrue(json.contains("{\"step\":\"group coordinator\",\"status\":\"ok\",\"text\":\"All replicas of 2"),
                json);
    }

    /// wurstmeister/kafka-docker#17: the broker advertises the name of its container.
    @Test
    void anAdvertisedNameDoesNotResolve() {
        assertFails(doctor(at("CONTAINER")), "broker 1", "kafka.invalid does not resolve", "advertised.listeners");
    }

    /// wurstmeister/kafka-docker#169: a client on another machine is sent to a loopback address.
    @Test
    void nothingListensAtTheAdvertisedAddress() {
        assertFails(doctor(at("UNMAPPED")), "broker 1", "advertises 127.0.0.2:", "advertised.listeners");
    }

    @Test
    void theAdvertisedAddressBelongsToAnotherCluster() {
        assertFails(doctor(at("FOREIGN")), "broker 1", "another cluster", "advertised.listeners");
    }

    /// wurstmeister/kafka-docker#553: the listener binds to loopback inside its container, so the published port
    /// accepts connections and has nowhere to forward them.
    @Test
    void aPublishedPortHasNoBrokerBehindIt() throws IOException {
        try (var proxy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                try {
                    while (true) proxy.accept().close();
                } catch (IOException _) {
                    // The test has closed the port.
                }
            });
            assertFails(doctor("127.0.0.1:" + proxy.getLocalPort()), "bootstrap", "closes them at once", "0.0.0.0");
        }
    }

    @Test
    void theAddressIsThatOfAControllerOrOfAWebServer() {
        assertFails(doctor(at("CONTROLLER")), "bootstrap", "listener of a controller", "controller.listener.names");
        assertFails(doctor(URI.create(node.consoleAddress().orElseThrow()).getAuthority()), "bootstrap",
                "is an HTTP server", "bootstrap.servers");
    }

    @Test
    void onlyOneSideUsesTls() {
        assertFails(doctor(at("TLS")), "bootstrap", "uses SSL, but the client", "security.protocol=SSL");
        assertFails(doctor(at("BOTH")), "bootstrap", "uses SASL_SSL", "sasl.mechanism to PLAIN");
        assertFails(trusting("GOOD"), "bootstrap", "uses PLAINTEXT, but", "security.protocol=PLAINTEXT");
    }

    /// bitnami/charts#35056: the handshake fails while the client checks the broker's certificate.
    @Test
    void theClientDoesNotTrustTheCertificateAuthority() {
        assertFails(doctor(at("TLS"), "security.protocol=SSL"), "bootstrap", "issued by CN=Test CA",
                "ssl.truststore.location");
    }

    /// bitnami/containers#76445 and confluentinc/cp-docker-images#615: no subject alternative name matches.
    @Test
    void theCertificateIsForAnotherName() {
        assertFails(trusting("MISNAMED"), "bootstrap", "is for kafka.invalid, not for 127.0.0.1",
                "subject alternative name");
    }

    @Test
    void theCertificateHasExpired() {
        assertFails(trusting("EXPIRED"), "bootstrap", "expired at", "ssl.keystore.location");
    }

    @Test
    void theListenerRequiresAClientCertificate() throws IOException {
        assertFails(trusting("MUTUAL"), "bootstrap", "the client has none", "ssl.keystore.location");
        String foreign = keystore("foreign", new Authority("CN=Other CA"), Authority.Spec.of("CN=client"));
        assertFails(trusting("MUTUAL", "ssl.keystore.type=PEM", "ssl.keystore.location=" + foreign), "bootstrap",
                "did not accept this client's", "ssl.truststore.location");
    }

    /// bitnami/charts#25129: the broker logs a metadata request during the SASL handshake.
    @Test
    void theClientDoesNotUseSasl() {
        assertFails(doctor(at("PASSWORD")), "bootstrap", "uses SASL_PLAINTEXT", "security.protocol=SASL_PLAINTEXT");
    }

    /// ansible-middleware/amq_streams#43: the listener has no mechanisms at all.
    @Test
    void theListenerDoesNotUseSasl() {
        assertFails(withPassword("GOOD", "right"), "bootstrap", "uses PLAINTEXT", "security.protocol=PLAINTEXT");
    }

    /// lectra-tech/kapoeira#13: the client uses SCRAM, and the broker offers PLAIN.
    @Test
    void theMechanismIsNotEnabled() {
        assertFails(doctor(at("PASSWORD"), "security.protocol=SASL_PLAINTEXT", "sasl.mechanism=SCRAM-SHA-512",
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required"
                        + " username=\"alice\" password=\"right\";"),
                "bootstrap", "does not offer the SASL mechanism SCRAM-SHA-512", "sasl.mechanism to PLAIN");
    }

    /// didi/KnowStreaming#878: the broker rejects the credentials.
    @Test
    void thePasswordIsWrong() {
        Said said = withPassword("PASSWORD", "hunter2");
        assertFails(said, "bootstrap", "Authentication with PLAIN failed", "sasl.jaas.config");
        assertFalse(said.toString().contains("hunter2"));
    }

    /// xtdb/xtdb#5632 and confluentinc/librdkafka#1195: one broker runs with the default replication factors.
    @Test
    void theInternalTopicsNeedMoreBrokersThanThereAre() {
        Said said = doctor(lone.bootstrapServers());
        assertFails(said, "group coordinator", "the cluster has 1 broker", "offsets.topic.replication.factor=1");
        assertTrue(said.out().contains("transaction.state.log.replication.factor=1 and transaction.state.log.min.isr=1")
                && said.out().contains("default.replication.factor=1"), said::toString);
    }

    @Test
    void onlyASmallSocketBufferThatTheUserHasSetIsReported() {
        Said said = doctor(lone.bootstrapServers());
        assertTrue(said.out().contains("warning  socket buffers: The configuration of broker 1 sets"
                + " socket.send.buffer.bytes=102400. "), said::toString);
        assertFalse(doctor(at("GOOD")).out().contains("socket buffers"));
    }

    @Test
    void oneWorkingBootstrapAddressIsEnough() {
        Said said = doctor("kafka.invalid:9092," + at("GOOD"));
        assertEquals(Exit.OK, said.exit(), said::toString);
        assertTrue(said.out().startsWith("warning  bootstrap: The name kafka.invalid"), said::toString);
    }
}
